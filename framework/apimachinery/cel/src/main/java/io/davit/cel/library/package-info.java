/** The CEL function libraries: signatures, implementations and costs. */
@NullMarked
package io.davit.cel.library;

import org.jspecify.annotations.NullMarked;
