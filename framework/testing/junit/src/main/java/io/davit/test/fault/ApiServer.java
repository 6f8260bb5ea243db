package io.davit.test.fault;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import org.jspecify.annotations.Nullable;

/** The API server behind all proxies. */
public final class ApiServer implements AutoCloseable {

    private final HttpClient client;
    private final Config operatorConfig;
    private final String url;
    private final KindResolver kindResolver;

    private ApiServer(HttpClient client, Config operatorConfig, String url, KindResolver kindResolver) {
        this.client = client;
        this.operatorConfig = operatorConfig;
        this.url = url;
        this.kindResolver = kindResolver;
    }

    /**
     * Returns the API server of this client.
     *
     * @param operators the configuration with the operators' credentials
     */
    public static ApiServer of(KubernetesClient adminClient, Config operators) {
        try {
            return new ApiServer(
                    HttpClient.newBuilder()
                            .sslContext(SSLUtils.sslContext(operators))
                            .executor(Runnable::run) // No handler blocks, and each thread switch costs time.
                            .build(),
                    operators,
                    adminClient.getMasterUrl().toString().replaceFirst("/+$", ""),
                    new KindResolver(adminClient));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the proxy cannot reach the API server: " + e.getMessage(), e);
        }
    }

    HttpClient client() {
        return client;
    }

    /** Resolves a request path against the API server's URL, which may have a path prefix. */
    URI resolve(URI uri) {
        return URI.create(url + uri.getRawPath() + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery()));
    }

    /** Returns the operators' Authorization header, or null if they use only a client certificate. */
    @Nullable
    String authorizationHeader() {
        String token = operatorConfig.getOauthTokenProvider() != null
                ? operatorConfig.getOauthTokenProvider().getToken()
                : operatorConfig.getOauthToken() != null
                        ? operatorConfig.getOauthToken()
                        : operatorConfig.getAutoOAuthToken();
        return token == null ? null : "Bearer " + token;
    }

    KindResolver kindResolver() {
        return kindResolver;
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
