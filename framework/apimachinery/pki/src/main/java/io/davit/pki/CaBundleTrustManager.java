package io.davit.pki;

import io.davit.model.x509.EmptyNames;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXReason;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies certificates against a CA bundle with the JDK's trust manager, but chooses the trust anchors as Go's {@code
 * crypto/x509} does: an anchor must be valid now, only a CA can issue other certificates, and names may be empty.
 */
final class CaBundleTrustManager extends X509ExtendedTrustManager {

    private record Delegate(List<X509Certificate> anchors, X509ExtendedTrustManager manager) {}

    private interface Check {
        void run(X509ExtendedTrustManager manager, X509Certificate[] path) throws CertificateException;
    }

    private final List<X509Certificate> bundle;
    private volatile @Nullable Delegate lastDelegate;

    CaBundleTrustManager(List<X509Certificate> bundle) {
        this.bundle = bundle;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        verify(chain, (manager, path) -> manager.checkServerTrusted(path, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        verify(chain, (manager, path) -> manager.checkServerTrusted(path, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        verify(chain, (manager, path) -> manager.checkServerTrusted(path, type, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        verify(chain, (manager, path) -> manager.checkClientTrusted(path, type));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        verify(chain, (manager, path) -> manager.checkClientTrusted(path, type, socket));
        if (socket instanceof SSLSocket tls) {
            EmptyNames.keepOutOfSessionTickets(List.of(chain), tls.getHandshakeSession());
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
            throws CertificateException {
        verify(chain, (manager, path) -> manager.checkClientTrusted(path, type, engine));
        if (engine != null) {
            EmptyNames.keepOutOfSessionTickets(List.of(chain), engine.getHandshakeSession());
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return bundle.toArray(X509Certificate[]::new);
    }

    private void verify(X509Certificate[] chain, Check check) throws CertificateException {
        if (chain.length == 0) {
            throw new IllegalArgumentException("the certificate chain is empty");
        }
        X509Certificate leaf = chain[0];
        leaf.checkValidity();
        List<X509Certificate> anchors = bundle.stream()
                .filter(each -> each.equals(leaf) || (isCa(each) && isValid(each)))
                .toList();
        if (anchors.isEmpty()) {
            throw new CertificateException(new CertPathValidatorException(
                    "none of the trust anchors is a valid CA", null, null, -1, PKIXReason.NO_TRUST_ANCHOR));
        }
        X509Certificate[] path = new X509Certificate[chain.length];
        for (int i = 0; i < chain.length; i++) {
            path[i] = EmptyNames.forPathValidation(chain[i]);
        }
        check.run(managerFor(anchors), path);
    }

    /** Versions before 3 have no extensions that could declare a CA. */
    private static boolean isCa(X509Certificate certificate) {
        return certificate.getVersion() < 3 || certificate.getBasicConstraints() >= 0;
    }

    private static boolean isValid(X509Certificate certificate) {
        try {
            certificate.checkValidity();
            return true;
        } catch (CertificateExpiredException | CertificateNotYetValidException e) {
            return false;
        }
    }

    private X509ExtendedTrustManager managerFor(List<X509Certificate> anchors) throws CertificateException {
        Delegate delegate = lastDelegate;
        if (delegate == null || !delegate.anchors().equals(anchors)) {
            delegate = new Delegate(anchors, createManager(anchors));
            lastDelegate = delegate;
        }
        return delegate.manager();
    }

    private static X509ExtendedTrustManager createManager(List<X509Certificate> anchors) throws CertificateException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (X509Certificate anchor : anchors) {
                store.setCertificateEntry("anchor-" + store.size(), EmptyNames.forPathValidation(anchor));
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException e) {
            throw new CertificateException("the CA certificates cannot be used: " + e.getMessage(), e);
        }
    }
}
