/** The CEL interpreter, with runtime cost tracking. */
@NullMarked
package io.davit.cel.evaluate;

import org.jspecify.annotations.NullMarked;
