/** Counts and limits the heap that stored objects take, in total and for each namespace. */
@NullMarked
package io.davit.registry.memory;

import org.jspecify.annotations.NullMarked;
