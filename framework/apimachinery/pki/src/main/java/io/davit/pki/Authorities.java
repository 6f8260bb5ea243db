package io.davit.pki;

import io.davit.model.x509.EmptyNameProvider;
import io.davit.model.x509.EmptyNames;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.X509ExtendedTrustManager;

/** Creates trust managers that trust only the given CAs. */
public final class Authorities {

    private Authorities() {}

    /**
     * Returns a trust manager for these CAs and self-signed certificates, each of which counts only while it is valid. If
     * one has an empty subject, this registers a security provider, without which no handshake could use it.
     */
    public static X509ExtendedTrustManager trusting(Collection<X509Certificate> caCertificates) {
        if (caCertificates.stream().anyMatch(EmptyNames::inCertificatesIssuedBy)) {
            EmptyNameProvider.register();
        }
        return new CaBundleTrustManager(List.copyOf(caCertificates));
    }
}
