/** How a built-in kind is declared, and the strategies that most kinds extend. */
@NullMarked
package io.davit.builtin.kind;

import org.jspecify.annotations.NullMarked;
