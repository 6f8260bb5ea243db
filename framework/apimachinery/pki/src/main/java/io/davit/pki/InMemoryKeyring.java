package io.davit.pki;

import java.security.KeyPair;
import java.time.Clock;
import org.jspecify.annotations.Nullable;

/** Creates the certificates of a keyring that is not stored on disk. */
final class InMemoryKeyring {

    private final Clock clock;
    private final KeyPair servingKeys = CertificateAuthority.newKeyPair();
    private CertificateAuthority ca;
    private @Nullable KeyPair administratorKeys;

    InMemoryKeyring(Clock clock) {

        this.clock = clock;
        this.ca = CertificateAuthority.create(KeyringFiles.CA_NAME, clock.instant());
    }

    Keyring.CertificateSet issue(HostNames hosts) {
        if (Validity.ofCa(ca.credential().certificate(), clock).needsRenewal()) {
            ca = ca.renew(clock.instant());
        }
        CertificateAuthority issuer = ca;
        return new Keyring.CertificateSet(
                issuer,
                issuer.issueApiServerCertificate(servingKeys, hosts, clock.instant()),
                () -> issuer.issueAdminCertificate(administratorKeys(), clock.instant()));
    }

    private synchronized KeyPair administratorKeys() {
        if (administratorKeys == null) {
            administratorKeys = CertificateAuthority.newRsaKeyPair();
        }
        return administratorKeys;
    }
}
