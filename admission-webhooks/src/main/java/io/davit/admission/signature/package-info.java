/** Verifies cosign signatures, by public key or by certificate identity. */
@NullMarked
package io.davit.admission.signature;

import org.jspecify.annotations.NullMarked;
