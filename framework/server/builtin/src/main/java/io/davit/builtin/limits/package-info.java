/** The rules of the limits on what a namespace may use. */
@NullMarked
package io.davit.builtin.limits;

import org.jspecify.annotations.NullMarked;
