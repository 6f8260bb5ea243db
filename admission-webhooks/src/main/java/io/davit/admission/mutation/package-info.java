/** Applies mutating policies outside an API server. */
@NullMarked
package io.davit.admission.mutation;

import org.jspecify.annotations.NullMarked;
