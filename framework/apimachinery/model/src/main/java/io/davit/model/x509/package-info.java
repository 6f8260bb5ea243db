/** Parses X.509 certificates, including those that Go accepts and the JDK rejects. */
@NullMarked
package io.davit.model.x509;

import org.jspecify.annotations.NullMarked;
