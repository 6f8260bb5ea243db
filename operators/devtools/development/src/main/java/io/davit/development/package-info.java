/** Development support for operators: an embedded API server with the application's CRDs installed. */
@NullMarked
package io.davit.development;

import org.jspecify.annotations.NullMarked;
