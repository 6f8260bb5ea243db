/** The compiler of Davit's own Maven build. */
@NullMarked
package io.davit.compiler;

import org.jspecify.annotations.NullMarked;
