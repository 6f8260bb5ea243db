package io.davit.operator.runtime.kubeconfig;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.ClusterBuilder;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.api.model.NamedContextBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * fabric8's configuration for a context. Without {@link PluginAuthentication}, its client calls {@link #refresh} every
 * minute and after a 401 response.
 */
final class RefreshingConfig extends Config {

    private static final Logger LOG = LoggerFactory.getLogger(RefreshingConfig.class);

    /** The properties in which fabric8 notes an entry's file, where it saves the tokens of an auth-provider. */
    private static final String CONTEXT_FILE_PROPERTY = "KUBERNETES_CONFIG_CONTEXT_FILE_KEY";

    private static final String CLUSTER_FILE_PROPERTY = "KUBERNETES_CONFIG_CLUSTER_FILE_KEY";
    private static final String USER_FILE_PROPERTY = "KUBERNETES_CONFIG_AUTH_INFO_FILE_KEY";

    private final KubeconfigContext context;
    private final Consumer<Config> overrides;
    private volatile UserCredentials credentials;

    RefreshingConfig(KubeconfigContext context, Consumer<Config> overrides) {
        super(false);
        this.context = context;
        this.overrides = overrides;
        this.credentials = context.credentials();
        KubeConfigUtils.merge(this, context.name(), toEmbeddedKubeconfig(context, credentials));
        setNamespace(emptyToNull(context.namespace()));
        overrides.accept(this);
        context.cluster().applyServerNameAndProxy(this);
        context.impersonation().applyTo(this);
    }

    /** Returns a kubeconfig whose user has the credentials embedded, so that fabric8 runs no plugin itself. */
    private static io.fabric8.kubernetes.api.model.Config toEmbeddedKubeconfig(
            KubeconfigContext context, UserCredentials credentials) {
        List<NamedContext> contexts = context.allContexts().stream()
                .map(each -> new NamedContextBuilder(each).build())
                .toList();
        NamedContext selected = contexts.stream()
                .filter(each -> context.name().equals(each.getName()))
                .findFirst()
                .orElseThrow();
        selected.setAdditionalProperty(CONTEXT_FILE_PROPERTY, context.file().toFile());

        NamedCluster cluster = new NamedCluster(
                toCluster(context.cluster()), selected.getContext().getCluster());
        cluster.setAdditionalProperty(
                CLUSTER_FILE_PROPERTY,
                context.cluster().source().path().toAbsolutePath().toFile());

        NamedAuthInfo user =
                new NamedAuthInfo(selected.getContext().getUser(), toAuthInfo(context.user(), credentials));
        user.setAdditionalProperty(
                USER_FILE_PROPERTY, context.user().source().path().toFile());

        var kubeconfig = new io.fabric8.kubernetes.api.model.Config();
        kubeconfig.setContexts(contexts);
        kubeconfig.setClusters(List.of(cluster));
        kubeconfig.setUsers(List.of(user));
        return kubeconfig;
    }

    private static Cluster toCluster(KubeconfigCluster cluster) {
        return new ClusterBuilder()
                .withServer(cluster.server().toString())
                .withInsecureSkipTlsVerify(cluster.skipsTlsVerify())
                .withCertificateAuthorityData(toBase64OrNull(cluster.readCaCertificates()))
                .build();
    }

    private static AuthInfo toAuthInfo(KubeconfigUser entry, UserCredentials credentials) {
        AuthInfo user = new AuthInfo();
        user.setAuthProvider(entry.entry().getAuthProvider());
        user.setClientCertificateData(toBase64OrNull(credentials.certificatePem()));
        user.setClientKeyData(toBase64OrNull(credentials.privateKeyPem()));
        user.setToken(emptyToNull(credentials.token()));
        if (credentials.token().isEmpty()) {
            user.setUsername(emptyToNull(credentials.username()));
            user.setPassword(emptyToNull(credentials.password()));
        }
        return user;
    }

    /** Returns the interceptor for a credential plugin, unless other credentials take its place. */
    Optional<Interceptor> pluginAuthentication() {
        boolean overridden = getOauthToken() != null
                || getOauthTokenProvider() != null
                || getUsername() != null
                || !Objects.equals(getAutoOAuthToken(), emptyToNull(credentials.token()));
        return context.user().hasExecPlugin() && !context.user().hasAuthProvider() && !overridden
                ? Optional.of(new PluginAuthentication(context, credentials.certificatePem()))
                : Optional.empty();
    }

    @Override
    public Config refresh() {
        if (credentials.token().isEmpty() && !context.user().hasAuthProvider()) {
            // fabric8 replaces only tokens, and without one it calls this method for every request.
            return this;
        }
        if (!context.user().hasExecPlugin()) {
            // fabric8 does not tell whether the server has rejected the credentials, but files are cheap to read.
            context.onUnauthorized(credentials);
        }
        try {
            RefreshingConfig refreshed = new RefreshingConfig(context, overrides);
            credentials = refreshed.credentials;
            return refreshed;
        } catch (KubeconfigException e) {
            LOG.warn("cannot refresh the credentials: {}", e.getMessage());
            return this;
        }
    }

    private static @Nullable String toBase64OrNull(String pem) {
        return emptyToNull(Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8)));
    }

    private static @Nullable String emptyToNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
