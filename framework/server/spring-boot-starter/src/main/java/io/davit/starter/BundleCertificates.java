package io.davit.starter;

import io.davit.model.x509.EmptyNameProvider;
import io.davit.pki.Authorities;
import io.davit.pki.Credential;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/** The current certificates of an SSL bundle, which Spring Boot may reload. */
final class BundleCertificates {

    private record Content(Optional<Credential> credential, List<X509Certificate> authorities) {}

    private final String property;
    private final String name;
    private volatile Content content;

    /** @param property the property that names the bundle */
    BundleCertificates(ObjectProvider<SslBundles> registry, String property, String name) {
        // Spring Boot parses a bundle with the JVM's providers, and does so before the server starts.
        EmptyNameProvider.register();
        this.property = property;
        this.name = name;
        SslBundles bundles = registry.getIfAvailable();
        if (bundles == null || !bundles.getBundleNames().contains(name)) {
            throw failure(property, name, "does not exist", null);
        }
        content = read(bundles.getBundle(name), property, name);
        bundles.addBundleUpdateHandler(name, bundle -> content = read(bundle, property, name));
    }

    boolean hasCredential() {
        return content.credential().isPresent();
    }

    Credential credential() {
        return content.credential().orElseThrow(() -> failure(property, name, "has no private key", null));
    }

    List<X509Certificate> authorities() {
        return content.authorities();
    }

    X509ExtendedTrustManager trustManager() {
        return Authorities.trusting(authorities());
    }

    private static Content read(SslBundle bundle, String property, String name) {
        try {
            return readContent(bundle);
        } catch (GeneralSecurityException | IllegalStateException e) {
            throw failure(property, name, "cannot be used: " + e.getMessage(), e);
        }
    }

    private static Content readContent(SslBundle bundle) throws GeneralSecurityException {
        return new Content(
                readCredential(bundle), readAuthorities(bundle.getStores().getTrustStore()));
    }

    private static Optional<Credential> readCredential(SslBundle bundle) throws GeneralSecurityException {
        KeyStore store = bundle.getStores().getKeyStore();
        if (store == null) {
            return Optional.empty();
        }
        String selected = bundle.getKey().getAlias();
        String password = bundle.getKey().getPassword() == null
                ? bundle.getStores().getKeyStorePassword()
                : bundle.getKey().getPassword();
        for (String alias : selected == null ? Collections.list(store.aliases()) : List.of(selected)) {
            if (store.getKey(alias, password == null ? null : password.toCharArray()) instanceof PrivateKey key) {
                return Optional.of(new Credential(
                        key,
                        Stream.of(store.getCertificateChain(alias))
                                .map(X509Certificate.class::cast)
                                .toList()));
            }
        }
        return Optional.empty();
    }

    private static List<X509Certificate> readAuthorities(@Nullable KeyStore store) throws GeneralSecurityException {
        List<X509Certificate> authorities = new ArrayList<>();
        if (store != null) {
            for (String alias : Collections.list(store.aliases())) {
                if (store.getCertificate(alias) instanceof X509Certificate certificate) {
                    authorities.add(certificate);
                }
            }
        }
        return authorities;
    }

    private static StartFailure failure(String property, String name, String problem, @Nullable Throwable cause) {
        return new StartFailure(
                "The SSL bundle \"%s\" %s.".formatted(name, problem),
                "Correct " + property + ", or the bundle in spring.ssl.bundle.",
                cause);
    }
}
