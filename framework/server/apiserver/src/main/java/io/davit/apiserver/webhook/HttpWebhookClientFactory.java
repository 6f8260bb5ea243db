package io.davit.apiserver.webhook;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.davit.apiserver.tracing.Span;
import io.davit.model.json.Json;
import io.davit.registry.resource.Catalog;
import io.davit.registry.webhook.WebhookCallException;
import io.davit.registry.webhook.WebhookClient;
import io.davit.registry.webhook.WebhookClientFactory;
import io.davit.registry.webhook.WebhookEndpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls webhooks over pooled HTTPS connections. A webhook's certificate must be signed by a CA in its {@code caBundle}
 * or, if that is empty, in the system trust store. Like client-go, it follows redirects and honors {@code Retry-After}.
 */
public final class HttpWebhookClientFactory implements WebhookClientFactory, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpWebhookClientFactory.class);

    private static final int MAX_SSL_CONTEXTS = 200;
    private static final int MAX_REDIRECTS = 10;
    private static final int MAX_RETRIES = 10;

    private final ConnectionPool connectionPool = new ConnectionPool();
    private final Map<String, WebhookUsers> usersByPlugin;

    private final Cache<TlsKey, SSLContext> sslContexts = Caffeine.newBuilder()
            .maximumSize(MAX_SSL_CONTEXTS)
            .executor(Runnable::run)
            .build();

    /** The trusted CAs and client credentials of a call. */
    private record TlsKey(String caBundle, WebhookUsers.User user) {}

    /**
     * @param usersByPlugin the server's client credentials for webhooks, by admission plugin name
     */
    public HttpWebhookClientFactory(Map<String, WebhookUsers> usersByPlugin) {
        this.usersByPlugin = Map.copyOf(usersByPlugin);
    }

    @Override
    public WebhookClient createClient(Catalog catalog, String plugin) {
        ServiceResolver services = new ServiceResolver(catalog);
        WebhookUsers pluginUsers = usersByPlugin.getOrDefault(plugin, WebhookUsers.NONE);
        return (endpoint, review, timeout) -> new Call(services, pluginUsers, endpoint, timeout)
                .send(Json.bytes(review))
                .parseBody();
    }

    @Override
    public void close() {
        connectionPool.close();
    }

    /** @param review null for a GET request */
    private static ClassicHttpRequest buildRequest(
            WebhookRequestUrl url, WebhookUsers.User user, byte @Nullable [] review) {
        ClassicHttpRequest request =
                new BasicClassicHttpRequest(review == null ? "GET" : "POST", null, null, url.path() + url.query());
        request.addHeader(HttpHeaders.HOST, url.authority());
        request.addHeader(HttpHeaders.USER_AGENT, "kube-apiserver-admission");
        request.addHeader(HttpHeaders.ACCEPT, "application/json, */*");
        request.addHeader(HttpHeaders.CONTENT_TYPE, "application/json");
        if (!user.authorization().isEmpty()) {
            request.addHeader(HttpHeaders.AUTHORIZATION, user.authorization());
        }
        if (review != null) {
            request.addHeader(HttpHeaders.CONTENT_LENGTH, review.length);
            request.setEntity(new ByteArrayEntity(review, null));
        }
        return request;
    }

    private SSLContext sslContextFor(TlsKey key) {
        return sslContexts.get(
                key, any -> WebhookTls.createContext(key.caBundle(), key.user().certificate()));
    }

    /** The requests for one review, which share its timeout. */
    private final class Call {

        private final ServiceResolver serviceResolver;
        private final WebhookUsers credentials;
        private final WebhookEndpoint endpoint;
        private final WebhookRequestUrl configuredUrl;
        private final long deadlineNanos;

        Call(ServiceResolver serviceResolver, WebhookUsers credentials, WebhookEndpoint endpoint, Duration timeout) {
            this.serviceResolver = serviceResolver;
            this.credentials = credentials;
            this.endpoint = endpoint;
            this.configuredUrl = WebhookRequestUrl.of(endpoint, timeout);
            this.deadlineNanos = System.nanoTime() + timeout.toNanos();
        }

        WebhookHttpResponse send(byte[] review) {
            for (int retries = 0; ; retries++) {
                WebhookHttpResponse response = followRedirects(review);
                Duration delay = response.retryDelay();
                if (delay == null || retries == MAX_RETRIES || delay.compareTo(remainingTime()) >= 0) {
                    return response;
                }
                try {
                    Thread.sleep(delay);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return response;
                }
            }
        }

        private WebhookHttpResponse followRedirects(byte[] review) {
            WebhookRequestUrl url = configuredUrl;
            boolean withBody = true;
            for (int redirects = 0; redirects < MAX_REDIRECTS; redirects++) {
                WebhookHttpResponse response = exchange(url, withBody ? review : null);
                if (!response.isRedirect()) {
                    return response;
                }
                withBody &= response.preservesMethod();
                url = url.resolve(response.location());
            }
            throw url.callException("stopped after " + MAX_REDIRECTS + " redirects");
        }

        private WebhookHttpResponse exchange(WebhookRequestUrl url, byte @Nullable [] review) {
            InetSocketAddress address = resolveAddress(url);
            WebhookUsers.User user = credentials.userFor(url.host(), url.port());
            ClassicHttpRequest request = buildRequest(url, user, review);
            Span span = Span.current().startClientSpan(request.getMethod() + " " + url.withoutQuery());
            int code = 0;
            try {
                span.injectHeaders(request::addHeader);
                SSLContext tls = sslContextFor(new TlsKey(endpoint.caBundle(), user));
                WebhookHttpResponse response = connectionPool.send(
                        new HttpsConnection.Route(address, url.host(), tls), request, remainingTime());
                code = response.code();
                return response;
            } catch (IOException | TimeoutException e) {
                String reason = ConnectionFailures.describe(e, address);
                LOG.warn("webhook failed url={} reason={}", url.withoutQuery(), reason);
                throw url.callException(reason);
            } finally {
                span.end(code);
            }
        }

        private InetSocketAddress resolveAddress(WebhookRequestUrl url) {
            WebhookEndpoint.Service service = endpoint.service();
            try {
                return service != null && service.host().equals(url.host()) && service.port() == url.port()
                        ? serviceResolver.resolveService(service)
                        : serviceResolver.resolveHost(url.host(), url.port());
            } catch (WebhookCallException e) {
                throw url.callException(e.message());
            }
        }

        private Duration remainingTime() {
            return Duration.ofNanos(deadlineNanos - System.nanoTime());
        }
    }
}
