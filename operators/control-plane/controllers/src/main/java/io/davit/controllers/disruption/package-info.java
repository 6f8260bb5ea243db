/** Says how many pods may be taken away on purpose. */
@NullMarked
package io.davit.controllers.disruption;

import org.jspecify.annotations.NullMarked;
