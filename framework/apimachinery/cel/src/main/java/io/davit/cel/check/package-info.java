/** Parses and type-checks expressions with dev.cel, and reports errors with cel-go's messages. */
@NullMarked
package io.davit.cel.check;

import org.jspecify.annotations.NullMarked;
