package io.davit.operator.runtime.kubeconfig;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates requests with the token of a credential plugin. As in client-go, the plugin runs only when the token expires
 * or the server rejects it. It runs in the background, so a plugin that hangs blocks no thread that sends a request.
 */
public final class PluginAuthentication implements Interceptor {

    private static final Logger LOG = LoggerFactory.getLogger(PluginAuthentication.class);
    private static final String HEADER = TokenRefreshInterceptor.AUTHORIZATION;

    private final KubeconfigContext context;
    private final String certificatePem;

    /** @param certificatePem what the client presents for as long as it exists, or an empty string */
    PluginAuthentication(KubeconfigContext context, String certificatePem) {
        this.certificatePem = certificatePem;
        this.context = context;
    }

    /** Replaces fabric8's interceptor, if the configuration's credentials are those of a plugin. */
    public static void addTo(HttpClient.Builder builder, Config config) {
        if (config instanceof RefreshingConfig refreshing) {
            refreshing
                    .pluginAuthentication()
                    .ifPresent(each -> builder.addOrReplaceInterceptor(TokenRefreshInterceptor.NAME, each));
        }
    }

    /** Sends the last token while its successor is obtained. If it is rejected, the request is repeated. */
    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        var unused = context.credentialsAsync();
        context.lastCredentials().ifPresent(last -> authorize(builder, last));
    }

    @Override
    public CompletableFuture<Boolean> afterFailure(BasicBuilder builder, HttpResponse<?> response, RequestTags tags) {
        if (response.code() != HttpURLConnection.HTTP_UNAUTHORIZED) {
            return CompletableFuture.completedFuture(false);
        }
        String rejected = Objects.requireNonNullElse(response.request().header(HEADER), "");
        context.lastCredentials()
                .filter(last -> last.authorizationHeader().equals(rejected))
                .filter(last -> !rejected.isEmpty() || last.certificatePem().equals(certificatePem))
                .ifPresent(context::onUnauthorized);
        CompletableFuture<Boolean> repeat = context.credentialsAsync()
                .thenApply(renewed -> !renewed.authorizationHeader().equals(rejected) && authorize(builder, renewed))
                .exceptionally(failure -> {
                    LOG.warn(
                            "cannot refresh the credentials: {}",
                            Objects.requireNonNullElse(failure.getCause(), failure)
                                    .getMessage());
                    return false;
                });
        // A write must not be sent after its sender has given up.
        return response.request() instanceof StandardHttpRequest request
                        && request.getTimeout() instanceof Duration timeout
                        && timeout.isPositive()
                ? repeat.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                : repeat;
    }

    /** Returns false for a client certificate, which only a new client can present. */
    private static boolean authorize(BasicBuilder builder, UserCredentials credentials) {
        String header = credentials.authorizationHeader();
        if (!header.isEmpty()) {
            builder.setHeader(HEADER, header);
        }
        return !header.isEmpty();
    }
}
