package io.davit.pki;

import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The front proxy client certificate, with which the API server proxies requests to extension API servers. It has a
 * separate CA; otherwise any client with a certificate could impersonate any user there.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/configure-aggregation-layer/#ca-reusage-and-conflicts">Configure
 *     the aggregation layer</a>
 */
public final class FrontProxy {

    /** The common name of the client certificate, as in kubeadm. */
    public static final String CLIENT = "front-proxy-client";

    static final String CA_COMMON_NAME = "davit-front-proxy-ca";

    private final Supplier<CertificateAuthority> caSupplier;
    private final Clock clock;
    private @Nullable CertificateAuthority ca;
    private @Nullable Credential clientCredential;

    FrontProxy(Supplier<CertificateAuthority> caSupplier, Clock clock) {
        this.caSupplier = caSupplier;
        this.clock = clock;
    }

    /** Returns the CA that extension API servers must trust. */
    public X509Certificate authority() {
        return issuer().credential().certificate();
    }

    /** Returns the client certificate, which is issued lazily and renewed before it expires. */
    public synchronized Credential client() {
        if (clientCredential == null
                || Validity.of(clientCredential.certificate(), clock).needsRenewal()) {
            clientCredential = issuer().issueClientCertificate(
                            CertificateAuthority.newKeyPair(), CLIENT, List.of(), clock.instant());
        }
        return clientCredential;
    }

    synchronized CertificateAuthority issuer() {
        if (ca == null) {
            ca = caSupplier.get();
        }
        return ca;
    }
}
