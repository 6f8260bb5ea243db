package io.davit.apiserver.security;

import io.davit.model.name.DistinguishedName;
import io.davit.pki.PinnedCertificate;
import io.davit.registry.metrics.Metrics;
import io.davit.registry.request.Caller;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates X.509 client certificates. The common name is the user name, the organizations are the groups, and the
 * fingerprint identifies the credential in audit events.
 */
public final class X509Authenticator implements Authenticator {

    private static final String CREDENTIAL_ID_KEY = "authentication.kubernetes.io/credential-id";

    private static final DistributionDataPoint EXPIRATION_HISTOGRAM =
            Metrics.CLIENT_CERTIFICATE_EXPIRATION.withLabels();

    private final @Nullable Supplier<List<X509Certificate>> caCertificates;

    /** Creates an authenticator for a server whose TLS layer only accepts certificates of client CAs. */
    public X509Authenticator() {
        this.caCertificates = null;
    }

    /**
     * @param caCertificates the client CAs; certificates of other CAs belong to proxies
     */
    public X509Authenticator(Supplier<List<X509Certificate>> caCertificates) {
        this.caCertificates = caCertificates;
    }

    @Override
    public @Nullable Identity identify(Credentials credentials) {
        ClientConnection connection = credentials.connection();
        Identity identity = connection == null ? null : connection.certificateIdentity();
        if (connection == null
                || identity == null
                || (caCertificates != null && !connection.isSignedBy(caCertificates.get()))) {
            return null;
        }
        long secondsLeft = connection.secondsUntilCertificateExpiry();
        EXPIRATION_HISTOGRAM.observe((double) secondsLeft);
        // a connection may outlive its certificate
        return secondsLeft < 0 ? null : identity;
    }

    static String commonName(X509Certificate certificate) {
        Identity identity = identityOf(certificate);
        return identity == null ? "" : identity.caller().name();
    }

    /** Returns null if the certificate names no user. */
    static @Nullable Identity identityOf(X509Certificate certificate) {
        X500Principal subject = certificate.getSubjectX500Principal();
        String name = DistinguishedName.values(subject, "CN").stream().reduce("", (first, last) -> last);
        List<String> groups = DistinguishedName.values(subject, "O");
        return name.isEmpty()
                ? null
                : Identity.of(new Caller(
                        name,
                        "",
                        groups,
                        Map.of(
                                CREDENTIAL_ID_KEY,
                                List.of("X509SHA256=" + PinnedCertificate.fingerprint(certificate)))));
    }
}
