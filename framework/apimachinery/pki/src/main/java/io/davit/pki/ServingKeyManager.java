package io.davit.pki;

import io.davit.model.x509.EmptyNames;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the current serving certificate at each handshake, so that a renewal needs no restart and closes no
 * connection.
 */
public final class ServingKeyManager extends X509ExtendedKeyManager {

    private final Supplier<Credential> credentialSupplier;
    private volatile CredentialHistory history;

    /**
     * A handshake fetches the chain and the key separately, and both must come from the same credential even if it
     * changes in between.
     */
    private record CredentialHistory(long number, Credential latest, Credential previous) {

        String alias() {
            return "serving-" + number;
        }

        Credential credentialFor(String alias) {
            return alias.equals(alias()) ? latest : previous;
        }
    }

    /**
     * @param credentialSupplier supplies the current serving certificate
     */
    public ServingKeyManager(Supplier<Credential> credentialSupplier) {
        this.credentialSupplier = credentialSupplier;
        Credential first = credentialSupplier.get();
        this.history = new CredentialHistory(0, first, first);
    }

    private synchronized CredentialHistory currentHistory() {
        Credential now = credentialSupplier.get();
        if (now != history.latest()) {
            history = new CredentialHistory(history.number() + 1, now, history.latest());
        }
        return history;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        CredentialHistory current = currentHistory();
        if (engine != null) {
            EmptyNames.keepOutOfSessionTickets(current.latest().chain(), engine.getHandshakeSession());
        }
        return current.latest().key().getAlgorithm().equals(keyType) ? current.alias() : null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return history.credentialFor(alias).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return history.credentialFor(alias).key();
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        String alias = chooseEngineServerAlias(keyType, issuers, null);
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return chooseEngineServerAlias(keyType, issuers, null);
    }

    /** Returns null, because this key manager is only for servers. */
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
