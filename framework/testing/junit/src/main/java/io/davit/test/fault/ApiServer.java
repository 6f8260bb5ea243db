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
    private final KindNames kinds;

    private ApiServer(HttpClient client, Config operatorConfig, String url, KindNames kinds) {
        this.client = client;
        this.operatorConfig = operatorConfig;
        this.url = url;
        this.kinds = kinds;
    }

    /**
     * Returns the API server of this client.
     *
     * @param operators the configuration with the operators' credentials
     */
    public static ApiServer of(KubernetesClient administrator, Config operators) {
        try {
            return new ApiServer(
                    HttpClient.newBuilder()
                            .sslContext(SSLUtils.sslContext(operators))
                            .executor(Runnable::run) // No handler blocks, and each thread switch costs time.
                            .build(),
                    operators,
                    administrator.getMasterUrl().toString().replaceFirst("/+$", ""),
                    new KindNames(administrator));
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
    String authorization() {
        String token = operatorConfig.getOauthTokenProvider() != null
                ? operatorConfig.getOauthTokenProvider().getToken()
                : operatorConfig.getOauthToken() != null
                        ? operatorConfig.getOauthToken()
                        : operatorConfig.getAutoOAuthToken();
        return token == null ? null : "Bearer " + token;
    }

    KindNames kinds() {
        return kinds;
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
