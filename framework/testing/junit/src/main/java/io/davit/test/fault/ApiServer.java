package io.davit.test.fault;

import io.davit.model.internal.ApiTransport;
import io.davit.model.internal.ApiTransport.Request;
import io.davit.model.internal.ApiTransport.Response;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.BufferUtil;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import reactor.adapter.JdkFlowAdapter;

/** The API server behind all proxies. */
public final class ApiServer implements AutoCloseable {

    private final HttpClient client;
    private final Config operatorConfig;
    private final String url;
    private final KindResolver kindResolver;
    private final @Nullable ApiTransport local;

    private ApiServer(
            HttpClient client,
            Config operatorConfig,
            String url,
            KindResolver kindResolver,
            @Nullable ApiTransport local) {
        this.local = local;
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
                    new KindResolver(adminClient),
                    null);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the proxy cannot reach the API server: " + e.getMessage(), e);
        }
    }

    /** Returns this server with a transport that bypasses the network. Closing either closes both. Internal API. */
    public ApiServer over(ApiTransport transport) {
        return new ApiServer(client, operatorConfig, url, kindResolver, transport);
    }

    boolean servesLocally(String path) {
        return local != null && local.serves(path);
    }

    /** Sends a request with the operators' credentials. */
    CompletableFuture<Response> send(Request request) {
        Map<String, List<String>> headers = Responses.endToEnd(request.headers());
        if (authorizationHeader() instanceof String authorization) {
            headers.put("Authorization", List.of(authorization));
        }
        Request authorized = request.withHeaders(headers);
        return local != null && local.serves(request.path()) ? local.send(authorized) : sendOverHttp(authorized);
    }

    private CompletableFuture<Response> sendOverHttp(Request request) {
        HttpRequest.Builder http = HttpRequest.newBuilder(URI.create(url + request.target()))
                .method(
                        request.method(),
                        request.body().length == 0
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(request.body()));
        request.headers().forEach((name, values) -> values.forEach(value -> http.header(name, value)));
        return client.sendAsync(http.build(), HttpResponse.BodyHandlers.ofPublisher())
                .thenApply(response -> Responses.of(
                        response.statusCode(),
                        response.headers().map(),
                        JdkFlowAdapter.flowPublisherToFlux(response.body()).map(BufferUtil::toArray)));
    }

    /** Returns the operators' Authorization header, or null if they use only a client certificate. */
    private @Nullable String authorizationHeader() {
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
