/** What becomes of CertificateSigningRequests: kubelets' are approved, approved ones signed, old ones deleted. */
@NullMarked
package io.davit.controllers.certificates;

import org.jspecify.annotations.NullMarked;
