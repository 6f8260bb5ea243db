/** Garbage collection of packs that no run references. */
@NullMarked
package io.davit.repository.gc;

import org.jspecify.annotations.NullMarked;
