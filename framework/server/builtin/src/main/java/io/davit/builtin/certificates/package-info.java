/** Strategies for CertificateSigningRequests. */
@NullMarked
package io.davit.builtin.certificates;

import org.jspecify.annotations.NullMarked;
