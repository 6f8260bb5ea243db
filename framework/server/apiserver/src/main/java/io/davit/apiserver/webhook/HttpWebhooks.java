package io.davit.apiserver.webhook;

import io.davit.apiserver.tracing.Span;
import io.davit.model.json.Json;
import io.davit.model.text.UnreadableException;
import io.davit.model.text.Url;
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
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Calls webhooks over pooled HTTPS connections. A webhook's certificate must be signed by a CA in its {@code caBundle}
 * or, if that is empty, in the system trust store.
 */
public final class HttpWebhooks implements WebhookClientFactory, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpWebhooks.class);

    private static final int MAX_CLIENTS = 200;
    private static final int HTTPS = 443;
    private static final int LAST_PORT = 65_535;
    private static final Pattern PORT = Pattern.compile("0*[0-9]{1,5}");

    private final ConnectionPool connections = new ConnectionPool();
    private final Map<String, WebhookUsers> users;

    /** The most recently used TLS contexts. */
    private final Map<Identities, SSLContext> contexts = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Identities, SSLContext> eldest) {
            return size() > MAX_CLIENTS;
        }
    };

    /** The trusted CAs and client credentials of a call. */
    private record Identities(String caBundle, WebhookUsers.User user) {}

    /**
     * @param users the server's client credentials for webhooks, by admission plugin name
     */
    public HttpWebhooks(Map<String, WebhookUsers> users) {
        this.users = Map.copyOf(users);
    }

    @Override
    public WebhookClient client(Catalog catalog, String plugin) {
        ServiceResolver services = new ServiceResolver(catalog);
        WebhookUsers known = users.getOrDefault(plugin, WebhookUsers.NONE);
        return (endpoint, review, timeout) -> call(services, known, endpoint, review, timeout);
    }

    @Override
    public void close() {
        connections.close();
    }

    private ObjectNode call(
            ServiceResolver services,
            WebhookUsers known,
            WebhookEndpoint endpoint,
            ObjectNode review,
            Duration timeout) {
        Place place = Place.of(endpoint);
        InetSocketAddress address;
        try {
            WebhookEndpoint.Service service = endpoint.service();
            address = service == null ? services.ofHost(place.host(), place.port()) : services.of(service);
        } catch (WebhookCallException e) {
            throw new WebhookCallException(shown(place, timeout) + e.message());
        }
        WebhookUsers.User user = known.of(place.host(), place.port());
        Span span = Span.current().call("POST " + place.url());
        int code = 0;
        try {
            ClassicHttpRequest request = request(place, user, Json.bytes(review), timeout);
            span.propagate(request::addHeader);
            SSLContext tls = context(new Identities(endpoint.caBundle(), user));
            WebhookHttpResponse answer =
                    connections.send(new HttpsConnection.Route(address, place.host(), tls), request, timeout);
            code = answer.code();
            return answer.json();
        } catch (IOException | TimeoutException e) {
            String why = ConnectionFailures.describe(e, address);
            LOG.warn("webhook failed url={} reason={}", place.url(), why);
            throw new WebhookCallException(shown(place, timeout) + why);
        } finally {
            span.end(code);
        }
    }

    private static String shown(Place place, Duration timeout) {
        return "Post " + Json.quote(place.url() + limit(timeout)) + ": ";
    }

    private static ClassicHttpRequest request(Place place, WebhookUsers.User user, byte[] review, Duration timeout) {
        ClassicHttpRequest request = new BasicClassicHttpRequest("POST", null, null, place.path() + limit(timeout));
        request.addHeader(HttpHeaders.HOST, place.authority());
        request.addHeader(HttpHeaders.USER_AGENT, "kube-apiserver-admission");
        request.addHeader(HttpHeaders.ACCEPT, "application/json, */*");
        request.addHeader(HttpHeaders.CONTENT_TYPE, "application/json");
        request.addHeader(HttpHeaders.CONTENT_LENGTH, review.length);
        if (!user.authorization().isEmpty()) {
            request.addHeader(HttpHeaders.AUTHORIZATION, user.authorization());
        }
        request.setEntity(new ByteArrayEntity(review, null));
        return request;
    }

    /** Formats the timeout in whole seconds, at least one, because zero would mean no timeout. */
    private static String limit(Duration timeout) {
        return "?timeout=" + Math.max(1, timeout.plusMillis(999).toSeconds()) + "s";
    }

    private SSLContext context(Identities of) {
        synchronized (contexts) {
            return contexts.computeIfAbsent(
                    of, any -> WebhookTls.context(of.caBundle(), of.user().certificate()));
        }
    }

    /** The parts of a webhook's URL. For a Service, the host is its DNS name. */
    private record Place(String host, int port, String path, String authority) {

        static Place of(WebhookEndpoint endpoint) {
            WebhookEndpoint.Service service = endpoint.service();
            if (service != null) {
                String path = service.path().isEmpty() ? "/" : service.path();
                return new Place(service.host(), service.port(), path, service.host() + ":" + service.port());
            }
            try {
                Url url = Url.parse(endpoint.url());
                String path = url.escapedPath().isEmpty() ? "/" : url.escapedPath();
                return new Place(url.hostname(), port(url.port()), path, url.host());
            } catch (UnreadableException e) {
                throw new WebhookCallException(e.message());
            }
        }

        private static int port(String digits) {
            if (digits.isEmpty()) {
                return HTTPS;
            }
            if (!PORT.matcher(digits).matches() || Integer.parseInt(digits) > LAST_PORT) {
                throw new WebhookCallException("dial tcp: address " + digits + ": invalid port");
            }
            return Integer.parseInt(digits);
        }

        String url() {
            return "https://" + authority + path;
        }
    }
}
