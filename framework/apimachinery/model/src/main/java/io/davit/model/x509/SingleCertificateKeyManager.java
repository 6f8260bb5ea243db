package io.davit.model.x509;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents one certificate: as a client to servers that accept its issuer, and as a server to all clients. The JDK's
 * key manager needs a key store, which takes 20,000 hash rounds to encrypt and decrypt the key.
 */
public final class SingleCertificateKeyManager extends X509ExtendedKeyManager {

    private static final String KEY_ALIAS = "user";

    private final PrivateKey key;
    private final List<X509Certificate> chain;

    /** @param chain starts with the key's certificate */
    public SingleCertificateKeyManager(PrivateKey key, List<X509Certificate> chain) {
        this.key = key;
        this.chain = List.copyOf(chain);
    }

    private @Nullable String chooseAlias(List<String> keyTypes, Principal @Nullable [] issuers) {
        boolean accepted = issuers == null
                || issuers.length == 0
                || chain.stream().anyMatch(each -> Arrays.asList(issuers).contains(each.getIssuerX500Principal()));
        return accepted && keyTypes.contains(chain.getFirst().getPublicKey().getAlgorithm()) ? KEY_ALIAS : null;
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return chooseAlias(Arrays.asList(keyTypes), issuers);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return chooseAlias(Arrays.asList(keyTypes), issuers);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return chooseAlias(List.of(keyType), issuers);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return chooseAlias(List.of(keyType), issuers);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return chooseAlias(List.of(keyType), issuers) == null ? null : new String[] {KEY_ALIAS};
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return getClientAliases(keyType, issuers);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return chain.toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return key;
    }
}
