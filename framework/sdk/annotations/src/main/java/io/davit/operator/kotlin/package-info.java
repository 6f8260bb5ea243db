/** Kotlin support that the generator and the runtime share. */
@NullMarked
package io.davit.operator.kotlin;

import org.jspecify.annotations.NullMarked;
