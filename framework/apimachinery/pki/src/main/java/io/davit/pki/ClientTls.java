package io.davit.pki;

import io.davit.model.x509.SingleCertificateKeyManager;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Creates client-side TLS contexts. */
public final class ClientTls {

    private ClientTls() {}

    /**
     * Returns a context that trusts the given CAs.
     *
     * @param caCertificates the CAs, or empty for the JDK's default trust store
     * @param clientCredential the client certificate, or null for none
     * @throws PkiException if the certificates cannot be used
     */
    public static SSLContext trusting(List<X509Certificate> caCertificates, @Nullable Credential clientCredential) {
        try {
            return createSslContext(
                    caCertificates.isEmpty() ? null : new TrustManager[] {Authorities.trusting(caCertificates)},
                    clientCredential);
        } catch (GeneralSecurityException e) {
            throw new PkiException("the certificates cannot be used: " + e.getMessage(), e);
        }
    }

    /** Returns an insecure context that skips server verification. */
    public static SSLContext trustingAnybody(@Nullable Credential clientCredential) {
        try {
            return createSslContext(new TrustManager[] {new InsecureTrustManager()}, clientCredential);
        } catch (GeneralSecurityException e) {
            throw new PkiException("the certificate cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Returns a context that pins one server certificate.
     *
     * @param fingerprint as returned by {@link PinnedCertificate#fingerprint}
     */
    public static SSLContext trustingOnly(String fingerprint, @Nullable Credential clientCredential) {
        try {
            return createSslContext(new TrustManager[] {new PinnedCertificate(fingerprint)}, clientCredential);
        } catch (GeneralSecurityException e) {
            throw new PkiException("the certificate cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Returns a context that pins a CA, which the server must include in its chain.
     *
     * @param hash as returned by {@link PinnedAuthority#pinnedCaHash}
     */
    public static SSLContext trustingAuthority(String hash) {
        try {
            return createSslContext(new TrustManager[] {new PinnedAuthority(hash)}, null);
        } catch (GeneralSecurityException e) {
            throw new PkiException("TLS cannot be used: " + e.getMessage(), e);
        }
    }

    private static SSLContext createSslContext(
            TrustManager @Nullable [] trustManagers, @Nullable Credential clientCredential)
            throws GeneralSecurityException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(
                clientCredential == null
                        ? null
                        : new KeyManager[] {
                            new SingleCertificateKeyManager(clientCredential.key(), clientCredential.chain())
                        },
                trustManagers,
                null);
        return tls;
    }

    /** An extended trust manager also replaces hostname verification. */
    private static final class InsecureTrustManager extends X509ExtendedTrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
