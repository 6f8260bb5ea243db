package io.davit.pki;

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

/** A client's side of TLS: whom it trusts, and who it is. */
public final class ClientTls {

    private ClientTls() {}

    /**
     * Trusts servers with a certificate of one of the authorities.
     *
     * @param authorities none for those that the JDK trusts
     * @param user whose certificate to show; null for nobody's
     * @throws PkiException when they cannot be used
     */
    public static SSLContext trusting(List<X509Certificate> authorities, @Nullable Credential user) {
        try {
            return context(authorities.isEmpty() ? null : new TrustManager[] {Authorities.trusting(authorities)}, user);
        } catch (GeneralSecurityException e) {
            throw new PkiException("the certificates cannot be used: " + e.getMessage(), e);
        }
    }

    /** Trusts any server, whoever it is: for those who ask for just that. */
    public static SSLContext trustingAnybody(@Nullable Credential user) {
        try {
            return context(new TrustManager[] {new Anybody()}, user);
        } catch (GeneralSecurityException e) {
            throw new PkiException("the certificate cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Trusts the server that shows one certificate.
     *
     * @param fingerprint as {@link PinnedCertificate#fingerprint} tells it
     */
    public static SSLContext trustingOnly(String fingerprint, @Nullable Credential user) {
        try {
            return context(new TrustManager[] {new PinnedCertificate(fingerprint)}, user);
        } catch (GeneralSecurityException e) {
            throw new PkiException("the certificate cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Trusts the servers of one authority, which show its certificate, too.
     *
     * @param hash as {@link PinnedAuthority#hash} tells it
     */
    public static SSLContext trustingAuthority(String hash) {
        try {
            return context(new TrustManager[] {new PinnedAuthority(hash)}, null);
        } catch (GeneralSecurityException e) {
            throw new PkiException("TLS cannot be used: " + e.getMessage(), e);
        }
    }

    private static SSLContext context(TrustManager @Nullable [] trust, @Nullable Credential user)
            throws GeneralSecurityException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(user == null ? null : new KeyManager[] {new FixedKeyManager(user)}, trust, null);
        return tls;
    }

    /** An extended trust manager also takes the place of the check of host names. */
    private static final class Anybody extends X509ExtendedTrustManager {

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
