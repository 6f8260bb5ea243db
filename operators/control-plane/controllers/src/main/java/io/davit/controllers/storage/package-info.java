/** Binds claims to volumes. */
@NullMarked
package io.davit.controllers.storage;

import org.jspecify.annotations.NullMarked;
