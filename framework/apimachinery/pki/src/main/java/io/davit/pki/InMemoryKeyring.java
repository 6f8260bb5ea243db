package io.davit.pki;

import java.security.KeyPair;
import java.time.Clock;
import org.jspecify.annotations.Nullable;

/** Creates the certificates of a keyring that is not stored on disk. */
final class InMemoryKeyring {

    private final Clock clock;
    private final KeyPair servingKeyPair = CertificateAuthority.newKeyPair();
    private CertificateAuthority ca;
    private @Nullable KeyPair adminKeyPair;

    InMemoryKeyring(CertificateAuthority ca, Clock clock) {
        this.clock = clock;
        this.ca = ca;
    }

    Keyring.CertificateSet issueCertificates(HostNames hosts) {
        if (Validity.ofCa(ca.credential().certificate(), clock).needsRenewal()) {
            ca = ca.renew(clock.instant());
        }
        CertificateAuthority issuer = ca;
        return new Keyring.CertificateSet(
                issuer,
                issuer.issueApiServerCertificate(servingKeyPair, hosts, clock.instant()),
                () -> issuer.issueAdminCertificate(adminKeyPair(), clock.instant()));
    }

    private synchronized KeyPair adminKeyPair() {
        if (adminKeyPair == null) {
            adminKeyPair = CertificateAuthority.newRsaKeyPair();
        }
        return adminKeyPair;
    }
}
