/** Reports what a new release of an operator would change, using only reads and dry runs. */
@NullMarked
package io.davit.operator.runtime.preview;

import org.jspecify.annotations.NullMarked;
