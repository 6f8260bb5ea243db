package io.davit.pki;

import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/** Whether a certificate can stay in use or must be renewed. */
enum Validity {
    VALID,

    /** Valid, but about to expire. */
    EXPIRING,

    /** Not yet valid, because the clock was ahead when it was issued. */
    NOT_YET_VALID;

    /** A CA is renewed early enough that the certificates it issues always get their full year. */
    private static final Duration CA_RENEW_BEFORE = CertificateAuthority.CERTIFICATE_VALIDITY.multipliedBy(2);

    private static final Duration CERTIFICATE_RENEW_BEFORE = Duration.ofDays(60);

    static Validity ofCa(X509Certificate certificate, Clock clock) {
        return of(certificate, CA_RENEW_BEFORE, clock.instant());
    }

    static Validity of(X509Certificate certificate, Clock clock) {
        return of(certificate, CERTIFICATE_RENEW_BEFORE, clock.instant());
    }

    private static Validity of(X509Certificate certificate, Duration renewBefore, Instant now) {
        if (certificate.getNotBefore().toInstant().isAfter(now)) {
            return NOT_YET_VALID;
        }
        return certificate.getNotAfter().toInstant().isAfter(now.plus(renewBefore)) ? VALID : EXPIRING;
    }

    boolean needsRenewal() {
        return this != VALID;
    }
}
