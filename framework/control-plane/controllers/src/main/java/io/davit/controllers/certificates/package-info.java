/** The CertificateSigningRequest controllers: approving, signing and cleaning up. */
@NullMarked
package io.davit.controllers.certificates;

import org.jspecify.annotations.NullMarked;
