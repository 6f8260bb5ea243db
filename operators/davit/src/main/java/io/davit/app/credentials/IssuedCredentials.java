package io.davit.app.credentials;

import io.davit.pki.Credential;
import io.davit.pki.KubeconfigFile;
import java.time.Instant;

/** New credentials, and the time at which they expire. */
record IssuedCredentials(KubeconfigFile.User user, Instant expiry) {

    static IssuedCredentials of(Credential credential) {
        return new IssuedCredentials(
                new KubeconfigFile.CertificateUser(credential),
                credential.certificate().getNotAfter().toInstant());
    }
}
