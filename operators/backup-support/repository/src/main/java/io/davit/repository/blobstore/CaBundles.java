package io.davit.repository.blobstore;

import io.davit.pki.ClientTls;
import io.davit.pki.Pem;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Reads the PEM-encoded CA certificates of a location. A malformed bundle is an {@link IllegalArgumentException}. */
final class CaBundles {

    private CaBundles() {}

    static List<X509Certificate> parseCertificates(String bundle) {
        try {
            return Pem.certificates(bundle.getBytes(StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the CA bundle is not PEM: " + e.getMessage(), e);
        }
    }

    /** Returns a context that also trusts the JVM's CAs, which a public identity provider needs. */
    static SSLContext withSystemRoots(String bundle) {
        List<X509Certificate> trusted = new ArrayList<>(parseCertificates(bundle));
        try {
            TrustManagerFactory system = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            system.init((KeyStore) null);
            trusted.addAll(List.of(((X509TrustManager) system.getTrustManagers()[0]).getAcceptedIssuers()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot read the JVM's trust store", e);
        }
        return ClientTls.trusting(trusted, null);
    }
}
