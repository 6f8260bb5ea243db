package io.davit.apiserver.server;

import io.davit.pki.Credential;
import io.davit.pki.ServingKeyManager;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Presents one certificate to the clients that request a certain server name, and another to all others. */
final class SniKeyManager extends X509ExtendedKeyManager {

    private static final String NAMED_ALIAS_PREFIX = "named/";

    private final SNIHostName name;
    private final ServingKeyManager named;
    private final ServingKeyManager others;

    SniKeyManager(String name, Supplier<Credential> named, Supplier<Credential> others) {
        this.name = new SNIHostName(name);
        this.named = new ServingKeyManager(named);
        this.others = new ServingKeyManager(others);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        if (engine != null
                && engine.getHandshakeSession() instanceof ExtendedSSLSession session
                && session.getRequestedServerNames().contains(name)) {
            String alias = named.chooseEngineServerAlias(keyType, issuers, engine);
            return alias == null ? null : NAMED_ALIAS_PREFIX + alias;
        }
        return others.chooseEngineServerAlias(keyType, issuers, engine);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return lookUp(alias, ServingKeyManager::getCertificateChain);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return lookUp(alias, ServingKeyManager::getPrivateKey);
    }

    private <T> T lookUp(String alias, BiFunction<ServingKeyManager, String, T> getter) {
        return alias.startsWith(NAMED_ALIAS_PREFIX)
                ? getter.apply(named, alias.substring(NAMED_ALIAS_PREFIX.length()))
                : getter.apply(others, alias);
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return others.getServerAliases(keyType, issuers);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return others.chooseServerAlias(keyType, issuers, socket);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return null;
    }
}
