package io.davit.webhook.certificate;

import io.davit.pki.Credential;
import java.security.cert.X509Certificate;
import java.util.List;

/** The webhook server's serving certificate and the CA bundle that the API server must trust. */
public interface Certificates {

    /** Returns the current serving certificate. */
    Credential servingCertificate();

    /** Returns the current CA bundle, which also covers other replicas' certificates and the next one. */
    List<X509Certificate> caBundle();

    /**
     * Loads certificates that others have renewed, and renews those that are due. Called periodically, always after the
     * current {@link #caBundle} have been published.
     *
     * @throws RuntimeException if the refresh fails, in which case nothing has changed
     */
    void refresh();
}
