/** Static cost estimation from an expression and the size bounds of its types. */
@NullMarked
package io.davit.cel.estimate;

import org.jspecify.annotations.NullMarked;
