package io.davit.pki;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.function.Supplier;

/** Signs certificate signing requests with the current CA. */
public final class Signer {

    private final Supplier<CertificateAuthority> ca;

    Signer(Supplier<CertificateAuthority> ca) {
        this.ca = ca;
    }

    /**
     * Issues a non-CA certificate with the request's subject, alternative names and key. It expires no later than the
     * CA.
     *
     * @param usages Kubernetes key usage names, such as {@code client auth}
     * @param validity the requested lifetime
     */
    public X509Certificate sign(SigningRequest request, Collection<String> usages, Duration validity, Instant now) {
        return ca.get().sign(request, KeyUsages.of(usages), now, now.plus(validity));
    }
}
