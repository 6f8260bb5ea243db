/** Keeps volumes that are in use. */
@NullMarked
package io.davit.controllers.volumes;

import org.jspecify.annotations.NullMarked;
