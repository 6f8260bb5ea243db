package io.davit.operator.runtime.kubeconfig;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Context;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A kubeconfig's context: a cluster, a namespace, and a user whose credentials are kept up to date. Thread-safe. */
public final class KubeconfigContext {

    private final List<NamedContext> allContexts;
    private final NamedContext entry;
    private final Path file;
    private final KubeconfigCluster cluster;
    private final Impersonation impersonation;
    private final CredentialCache credentialCache;

    KubeconfigContext(
            List<NamedContext> allContexts,
            NamedContext entry,
            Path file,
            KubeconfigCluster cluster,
            Impersonation impersonation,
            CredentialCache credentialCache) {
        this.allContexts = allContexts;
        this.entry = entry;
        this.file = file;
        this.cluster = cluster;
        this.impersonation = impersonation;
        this.credentialCache = credentialCache;
        if (impersonation.user().isEmpty() && !impersonation.isEmpty()) {
            throw user().source()
                    .newException("has as-uid, as-groups or as-user-extra without as", "name a user in as");
        }
        if (impersonation.headers().values().stream()
                .flatMap(values -> values == null ? Stream.of((String) null) : values.stream())
                .anyMatch(value -> value == null || value.chars().anyMatch(c -> c < ' ' || c > '~'))) {
            // The HTTP clients would replace other characters, and so name another identity.
            throw new KubeconfigException("the identity to impersonate must consist of printable ASCII characters");
        }
    }

    public String name() {
        return entry.getName();
    }

    /** Returns the context's namespace, or an empty string. */
    public String namespace() {
        Context context = entry.getContext();
        return context == null || context.getNamespace() == null ? "" : context.getNamespace();
    }

    public KubeconfigCluster cluster() {
        return cluster;
    }

    public KubeconfigUser user() {
        return credentialCache.user();
    }

    public Impersonation impersonation() {
        return impersonation;
    }

    /**
     * Returns the current credentials. Files are read again after a minute, and a plugin is run again when its
     * credentials expire, so this may block.
     *
     * @throws KubeconfigException if the credentials cannot be obtained
     */
    public UserCredentials credentials() {
        return credentialCache.get();
    }

    /** Like {@link #credentials}, but does not block. */
    public CompletableFuture<UserCredentials> credentialsAsync() {
        return credentialCache.getAsync();
    }

    Optional<UserCredentials> lastCredentials() {
        return credentialCache.last();
    }

    /** Reports a 401 response, so that the next call of {@link #credentials} obtains new ones. Does not block. */
    public void onUnauthorized(UserCredentials rejected) {
        credentialCache.expire(rejected);
    }

    /** Returns the headers that authenticate a request and name the identity to impersonate. */
    public Map<String, List<String>> headers(UserCredentials current) {
        Map<String, List<String>> headers = impersonation.headers();
        if (!current.authorizationHeader().isEmpty()) {
            headers.put("Authorization", List.of(current.authorizationHeader()));
        }
        return headers;
    }

    /**
     * Returns a configuration for fabric8's client.
     *
     * @param overrides changes the configuration, except for the kubeconfig's proxy and impersonation
     * @throws KubeconfigException if the credentials cannot be obtained
     */
    public Config toFabric8Config(Consumer<Config> overrides) {
        return new RefreshingConfig(this, overrides);
    }

    /** Returns this context with a bearer token instead of its user's credentials; without any if the token is empty. */
    public KubeconfigContext withToken(String token) {
        AuthInfo info = new AuthInfo();
        info.setToken(token);
        KubeconfigUser bearer = new KubeconfigUser(info, user().source());
        return new KubeconfigContext(
                allContexts,
                entry,
                file,
                cluster,
                impersonation,
                new CredentialCache(bearer, cluster, Optional::empty, Clock.systemUTC()));
    }

    List<NamedContext> allContexts() {
        return allContexts;
    }

    Path file() {
        return file;
    }
}
