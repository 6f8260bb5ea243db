/** Converts custom resources between API versions without losing a value. */
@NullMarked
package io.davit.operator.runtime.conversion;

import org.jspecify.annotations.NullMarked;
