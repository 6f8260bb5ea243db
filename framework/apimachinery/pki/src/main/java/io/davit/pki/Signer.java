package io.davit.pki;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.function.Supplier;

/** Signs certificate signing requests with the current CA. */
public final class Signer {

    private final Supplier<CertificateAuthority> caSupplier;

    Signer(Supplier<CertificateAuthority> caSupplier) {
        this.caSupplier = caSupplier;
    }

    /**
     * Issues a non-CA certificate with the request's subject, alternative names and key. It expires no later than the
     * CA.
     *
     * @param usages Kubernetes key usage names, such as {@code client auth}
     * @param validity the requested lifetime
     */
    public X509Certificate sign(SigningRequest request, Collection<String> usages, Duration validity, Instant now) {
        return caSupplier.get().sign(request, KeyUsages.parse(usages), now, now.plus(validity));
    }
}
