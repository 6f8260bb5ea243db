/** The builder for declaring built-in kinds, and the base classes of their strategies. */
@NullMarked
package io.davit.builtin.kind;

import org.jspecify.annotations.NullMarked;
