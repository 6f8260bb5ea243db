/** Keeps the heap of an operator close to its live objects. */
@NullMarked
package io.davit.operator.runtime.heap;

import org.jspecify.annotations.NullMarked;
