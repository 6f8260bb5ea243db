package io.davit.pki;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Collection;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Creates trust managers that trust only the given CAs. */
public final class Authorities {

    private Authorities() {}

    /**
     * @throws PkiException if the CA certificates cannot be used
     */
    public static X509ExtendedTrustManager trusting(Collection<X509Certificate> caCertificates) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (X509Certificate ca : caCertificates) {
                store.setCertificateEntry("authority-" + store.size(), ca);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException e) {
            throw new PkiException("the CA certificates cannot be used: " + e.getMessage(), e);
        }
    }
}
