package io.davit.storage.etcd.connection;

import io.davit.pki.Credential;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** A key manager that presents the current client certificate at each handshake. */
final class ReloadingKeyManager extends X509ExtendedKeyManager {

    private static final String CLIENT_KEY_ALIAS = "client";

    private final Supplier<Credential> credential;

    ReloadingKeyManager(Supplier<Credential> credential) {
        this.credential = credential;
    }

    @Override
    public String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return CLIENT_KEY_ALIAS;
    }

    @Override
    public String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return CLIENT_KEY_ALIAS;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[] {CLIENT_KEY_ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return credential.get().chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return credential.get().key();
    }

    /** Returns null, because this key manager is only for clients. */
    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return null;
    }
}
