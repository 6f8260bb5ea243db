package io.davit.standalone.client;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.security.ApplicationUsers;
import io.davit.assembly.LocalClients;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.connection.Connections;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AuthenticationCredentialsNotFoundException;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolderStrategy;

/** Builds the clients. It looks the server up on use, so that the server's own extensions can depend on this bean. */
final class InProcessClients implements StandaloneClients {

    private final Supplier<DavitServer> server;
    private final Supplier<ApplicationUsers> users;
    private final Supplier<SecurityContextHolderStrategy> securityContexts;
    private final ProcessTokens tokens;
    private final KubernetesJson json;

    InProcessClients(
            Supplier<DavitServer> server,
            Supplier<ApplicationUsers> users,
            Supplier<SecurityContextHolderStrategy> securityContexts,
            ProcessTokens tokens,
            KubernetesJson json) {
        this.server = server;
        this.users = users;
        this.securityContexts = securityContexts;
        this.tokens = tokens;
        this.json = json;
    }

    @Override
    public KubernetesClient forUser(@Nullable Authentication user) {
        if (user == null || !ApplicationUsers.isSignedIn(user)) {
            throw new AuthenticationCredentialsNotFoundException("No user has signed in");
        }
        return clientFor(users.get()
                .toCaller(user)
                .orElseThrow(() -> new AccessDeniedException(
                        "The user name \"%s\" is empty, or reserved by Kubernetes".formatted(user.getName()))));
    }

    @Override
    public KubernetesClient forCurrentUser() {
        return forUser(securityContexts.get().getContext().getAuthentication());
    }

    @Override
    public KubernetesClient forAdministrator() {
        return clientFor(Caller.of(Keyring.ADMINISTRATOR, Keyring.ADMINISTRATORS));
    }

    private KubernetesClient clientFor(Caller caller) {
        DavitServer running = server.get();
        Config config = LocalClients.config(running, tokens.issue(caller), "default");
        // fabric8 would repeat a write that has failed after its commit, and keep a user waiting for minutes.
        return Connections.clientBuilder(
                        config, json, LocalClients.factory(running, config).withoutRetries())
                .build();
    }
}
