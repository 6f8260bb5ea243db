package io.davit.pki;

import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/** Whether a certificate can stay in use or must be renewed. */
enum Validity {
    GOOD,

    /** Valid, but about to expire. */
    ENDING,

    /** Not yet valid, because the clock was ahead when it was issued. */
    FUTURE;

    /** A CA is renewed early enough that the certificates it issues always get their full year. */
    private static final Duration RENEW_AUTHORITY = CertificateAuthority.CREDENTIAL_LIFE.multipliedBy(2);

    private static final Duration RENEW_CREDENTIAL = Duration.ofDays(60);

    static Validity ofAuthority(X509Certificate certificate, Clock clock) {
        return of(certificate, RENEW_AUTHORITY, clock.instant());
    }

    static Validity of(X509Certificate certificate, Clock clock) {
        return of(certificate, RENEW_CREDENTIAL, clock.instant());
    }

    private static Validity of(X509Certificate certificate, Duration early, Instant now) {
        if (certificate.getNotBefore().toInstant().isAfter(now)) {
            return FUTURE;
        }
        return certificate.getNotAfter().toInstant().isAfter(now.plus(early)) ? GOOD : ENDING;
    }

    boolean isDue() {
        return this != GOOD;
    }
}
