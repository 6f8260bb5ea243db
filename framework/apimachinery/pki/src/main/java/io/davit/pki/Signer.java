package io.davit.pki;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.function.Supplier;

/** Signs certificate requests with the current authority. */
public final class Signer {

    private final Supplier<Authority> authority;

    Signer(Supplier<Authority> authority) {
        this.authority = authority;
    }

    /**
     * A certificate with the subject, the names and the key of the request. It can sign no others, and ends with the authority's at the latest.
     *
     * @param usages as the API of Kubernetes names them, such as {@code client auth}
     * @param life how long it is good
     */
    public X509Certificate sign(SigningRequest request, Collection<String> usages, Duration life, Instant now) {
        return authority.get().sign(request, Usages.of(usages), now, now.plus(life));
    }
}
