package io.davit.model.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Adds the CAs of a PEM file, such as that of a proxy that inspects TLS, to those that the JVM trusts. It replaces the
 * trust store file, because many clients do not use the default {@code SSLContext}.
 */
public final class DefaultTrustStore {

    private static final String CA_FILE_VARIABLE = "DAVIT_TRUSTED_CA_FILE";

    /** The JDK's default. The store has only public certificates. */
    private static final String TRUST_STORE_PASSWORD = "changeit";

    private DefaultTrustStore() {}

    /**
     * Adds the file that {@code DAVIT_TRUSTED_CA_FILE} names, if any. Existing clients are not affected.
     *
     * @throws IllegalArgumentException if the file cannot be read or has no certificate
     */
    public static void extendFromEnvironment() {
        String file = System.getenv(CA_FILE_VARIABLE);
        if (file == null || file.isEmpty()) {
            return;
        }
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            var added = CertificateFactory.getInstance("X.509").generateCertificates(in);
            if (added.isEmpty()) {
                throw new CertificateException("the file is empty");
            }
            Set<Certificate> trusted = trustedCertificates();
            if (trusted.addAll(added)) {
                replaceTrustStore(trusted);
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "%s: cannot add the PEM certificates of %s: %s".formatted(CA_FILE_VARIABLE, file, e), e);
        }
    }

    private static Set<Certificate> trustedCertificates() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        return new LinkedHashSet<>(List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers()));
    }

    private static void replaceTrustStore(Set<Certificate> certificates) throws IOException, GeneralSecurityException {
        // Unlike PKCS #12, JKS can be read by libraries that pass no password.
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (Certificate certificate : certificates) {
            store.setCertificateEntry("ca-" + store.size(), certificate);
        }
        Path file = Files.createTempFile("davit-truststore", ".jks");
        file.toFile().deleteOnExit();
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, TRUST_STORE_PASSWORD.toCharArray());
        }
        System.setProperty("javax.net.ssl.trustStoreType", store.getType());
        System.setProperty("javax.net.ssl.trustStorePassword", TRUST_STORE_PASSWORD);
        System.setProperty("javax.net.ssl.trustStore", file.toString());
    }
}
