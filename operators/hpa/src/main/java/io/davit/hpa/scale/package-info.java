/** Reads and updates the scale targets of HPAs. */
@NullMarked
package io.davit.hpa.scale;

import org.jspecify.annotations.NullMarked;
