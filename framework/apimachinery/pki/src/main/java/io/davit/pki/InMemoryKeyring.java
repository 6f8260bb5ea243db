package io.davit.pki;

import java.security.KeyPair;
import java.time.Clock;
import org.jspecify.annotations.Nullable;

/** Creates the certificates of a keyring that is not stored on disk. */
final class InMemoryKeyring {

    private final Clock clock;
    private final KeyPair servingKeys = CertificateAuthority.newKeyPair();
    private CertificateAuthority authority;
    private @Nullable KeyPair administratorKeys;

    InMemoryKeyring(Clock clock) {

        this.clock = clock;
        this.authority = CertificateAuthority.create(KeyringFiles.AUTHORITY_NAME, clock.instant());
    }

    Keyring.Held issue(HostNames hosts) {
        if (Validity.ofAuthority(authority.credential().certificate(), clock).isDue()) {
            authority = authority.renewed(clock.instant());
        }
        CertificateAuthority issuer = authority;
        return new Keyring.Held(
                issuer,
                issuer.serving(servingKeys, hosts, clock.instant()),
                () -> issuer.administrator(administratorKeys(), clock.instant()));
    }

    private synchronized KeyPair administratorKeys() {
        if (administratorKeys == null) {
            administratorKeys = CertificateAuthority.newRsaKeyPair();
        }
        return administratorKeys;
    }
}
