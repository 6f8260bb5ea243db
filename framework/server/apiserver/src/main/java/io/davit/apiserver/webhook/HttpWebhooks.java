package io.davit.apiserver.webhook;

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
import java.util.LinkedHashMap;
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
public final class HttpWebhooks implements WebhookClientFactory, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpWebhooks.class);

    private static final int MAX_CLIENTS = 200;
    private static final int MAX_REDIRECTS = 10;
    private static final int MAX_RETRIES = 10;

    private final ConnectionPool connections = new ConnectionPool();
    private final Map<String, WebhookUsers> users;

    /** The most recently used TLS contexts. */
    private final Map<TlsKey, SSLContext> contexts = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<TlsKey, SSLContext> eldest) {
            return size() > MAX_CLIENTS;
        }
    };

    /** The trusted CAs and client credentials of a call. */
    private record TlsKey(String caBundle, WebhookUsers.User user) {}

    /**
     * @param users the server's client credentials for webhooks, by admission plugin name
     */
    public HttpWebhooks(Map<String, WebhookUsers> users) {
        this.users = Map.copyOf(users);
    }

    @Override
    public WebhookClient client(Catalog catalog, String plugin) {
        ServiceResolver services = new ServiceResolver(catalog);
        WebhookUsers pluginUsers = users.getOrDefault(plugin, WebhookUsers.NONE);
        return (endpoint, review, timeout) -> new Call(services, pluginUsers, endpoint, timeout)
                .send(Json.bytes(review))
                .parseBody();
    }

    @Override
    public void close() {
        connections.close();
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
        synchronized (contexts) {
            return contexts.computeIfAbsent(
                    key,
                    any -> WebhookTls.createContext(key.caBundle(), key.user().certificate()));
        }
    }

    /** The requests for one review, which share its timeout. */
    private final class Call {

        private final ServiceResolver services;
        private final WebhookUsers credentials;
        private final WebhookEndpoint endpoint;
        private final WebhookRequestUrl configuredUrl;
        private final long deadline;

        Call(ServiceResolver services, WebhookUsers credentials, WebhookEndpoint endpoint, Duration timeout) {
            this.services = services;
            this.credentials = credentials;
            this.endpoint = endpoint;
            this.configuredUrl = WebhookRequestUrl.of(endpoint, timeout);
            this.deadline = System.nanoTime() + timeout.toNanos();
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
            throw url.failure("stopped after " + MAX_REDIRECTS + " redirects");
        }

        private WebhookHttpResponse exchange(WebhookRequestUrl url, byte @Nullable [] review) {
            InetSocketAddress address = resolveAddress(url);
            WebhookUsers.User user = credentials.userFor(url.host(), url.port());
            ClassicHttpRequest request = buildRequest(url, user, review);
            Span span = Span.current().startClientSpan(request.getMethod() + " " + url.withoutQuery());
            int code = 0;
            try {
                span.propagate(request::addHeader);
                SSLContext tls = sslContextFor(new TlsKey(endpoint.caBundle(), user));
                WebhookHttpResponse response =
                        connections.send(new HttpsConnection.Route(address, url.host(), tls), request, remainingTime());
                code = response.code();
                return response;
            } catch (IOException | TimeoutException e) {
                String reason = ConnectionFailures.describe(e, address);
                LOG.warn("webhook failed url={} reason={}", url.withoutQuery(), reason);
                throw url.failure(reason);
            } finally {
                span.end(code);
            }
        }

        private InetSocketAddress resolveAddress(WebhookRequestUrl url) {
            WebhookEndpoint.Service service = endpoint.service();
            try {
                return service != null && service.host().equals(url.host()) && service.port() == url.port()
                        ? services.resolveService(service)
                        : services.resolveHost(url.host(), url.port());
            } catch (WebhookCallException e) {
                throw url.failure(e.message());
            }
        }

        private Duration remainingTime() {
            return Duration.ofNanos(deadline - System.nanoTime());
        }
    }
}
