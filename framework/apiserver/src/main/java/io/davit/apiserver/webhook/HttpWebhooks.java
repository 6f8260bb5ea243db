package io.davit.apiserver.webhook;

import io.davit.apiserver.tracing.Span;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.json.Unicode;
import io.davit.model.text.UnreadableException;
import io.davit.model.text.Url;
import io.davit.registry.resource.Catalog;
import io.davit.registry.webhook.WebhookClient;
import io.davit.registry.webhook.WebhookEndpoint;
import io.davit.registry.webhook.WebhookFailure;
import io.davit.registry.webhook.Webhooks;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;
import reactor.netty.ByteBufFlux;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.HttpClientResponse;
import reactor.netty.resources.ConnectionProvider;
import tools.jackson.databind.node.ObjectNode;

/**
 * Calls webhooks over HTTPS. Connections are kept and used again; a webhook is trusted for nothing but its certificate, which must be of
 * the authority in its {@code caBundle}, or of one the machine trusts where there is none.
 */
public final class HttpWebhooks implements Webhooks, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpWebhooks.class);

    private static final int MAX_ANSWER = 64 << 20;
    private static final int MAX_CLIENTS = 200;
    private static final int HTTPS = 443;
    private static final int LAST_PORT = 65_535;
    private static final Pattern PORT = Pattern.compile("0*[0-9]{1,5}");

    private final ConnectionProvider connections = ConnectionProvider.builder("webhooks")
            .maxConnections(64)
            .pendingAcquireMaxCount(-1)
            .maxIdleTime(Duration.ofSeconds(60))
            .build();

    private final Map<String, WebhookUsers> users;

    /** What was called last, by where, whom it trusts and who it is. */
    private final Map<Called, HttpClient> clients = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Called, HttpClient> eldest) {
            return size() > MAX_CLIENTS;
        }
    };

    private record Called(WebhookEndpoint endpoint, WebhookUsers.User user) {}

    /** @param users who the server is to webhooks, by the name of the admission plugin that calls them */
    public HttpWebhooks(Map<String, WebhookUsers> users) {
        this.users = Map.copyOf(users);
    }

    @Override
    public WebhookClient client(Catalog catalog, String plugin) {
        ServiceAddresses services = new ServiceAddresses(catalog);
        WebhookUsers known = users.getOrDefault(plugin, WebhookUsers.NONE);
        return (endpoint, review, timeout) -> call(services, known, endpoint, review, timeout);
    }

    @Override
    public void close() {
        connections.dispose();
    }

    private ObjectNode call(
            ServiceAddresses services,
            WebhookUsers known,
            WebhookEndpoint endpoint,
            ObjectNode review,
            Duration timeout) {
        Place place = Place.of(endpoint);
        InetSocketAddress address;
        try {
            WebhookEndpoint.Service service = endpoint.service();
            address = service == null
                    ? InetSocketAddress.createUnresolved(place.host(), place.port())
                    : services.of(service);
        } catch (WebhookFailure e) {
            throw new WebhookFailure(shown(place, timeout) + e.message());
        }
        Span span = Span.current().call("POST " + place.url());
        Answer answer = null;
        try {
            Called called = new Called(endpoint, known.of(place.host(), place.port()));
            answer = send(client(called, place), place, address, Json.bytes(review), timeout, span)
                    .block();
        } catch (WebhookFailure e) {
            throw e;
        } catch (RuntimeException e) {
            String why = ConnectionFailures.describe(Exceptions.unwrap(e), address);
            LOG.warn("webhook failed url={} reason={}", place.url(), why);
            throw new WebhookFailure(shown(place, timeout) + why);
        } finally {
            span.end(answer == null ? 0 : answer.code());
        }
        if (answer == null) {
            throw new WebhookFailure(shown(place, timeout) + "EOF");
        }
        return answer.json();
    }

    private static String shown(Place place, Duration timeout) {
        return "Post " + Json.quote(place.url() + limit(timeout)) + ": ";
    }

    private static Mono<Answer> send(
            HttpClient client, Place place, InetSocketAddress address, byte[] body, Duration timeout, Span span) {
        return client.remoteAddress(() -> address)
                .post()
                .uri(place.path() + limit(timeout))
                // as one buffer it leaves together with the head, in one record; the webhook wakes up once
                .send((request, outbound) -> {
                    span.handOn(request::header);
                    return outbound.send(Mono.fromSupplier(() -> Unpooled.wrappedBuffer(body)));
                })
                .response((response, content) -> read(response, content))
                .single()
                .timeout(timeout);
    }

    /** In whole seconds: less than one would be none at all. */
    private static String limit(Duration timeout) {
        return "?timeout=" + Math.max(1, timeout.plusMillis(999).toSeconds()) + "s";
    }

    private static Mono<Answer> read(HttpClientResponse response, ByteBufFlux content) {
        return content.asByteArray()
                .reduceWith(ByteArrayOutputStream::new, (all, piece) -> {
                    if (all.size() + piece.length > MAX_ANSWER) {
                        throw new WebhookFailure("the answer is larger than " + MAX_ANSWER + " bytes");
                    }
                    all.writeBytes(piece);
                    return all;
                })
                .map(all -> new Answer(
                        response.status().code(),
                        response.responseHeaders().get(HttpHeaderNames.CONTENT_TYPE, ""),
                        all.toByteArray()));
    }

    private HttpClient client(Called called, Place place) {
        synchronized (clients) {
            HttpClient known = clients.get(called);
            if (known == null) {
                SSLContext tls = Trust.context(
                        called.endpoint().caBundle(), called.user().certificate());
                known = ServiceTls.secure(HttpClients.on(connections), tls, place.host())
                        .headers(headers -> head(headers, called, place));
                clients.put(called, known);
            }
            return known;
        }
    }

    private static void head(HttpHeaders headers, Called called, Place place) {
        headers.set(HttpHeaderNames.HOST, place.authority())
                .set(HttpHeaderNames.CONTENT_TYPE, "application/json")
                .set(HttpHeaderNames.ACCEPT, "application/json, */*")
                .set(HttpHeaderNames.USER_AGENT, "kube-apiserver-admission");
        if (!called.user().authorization().isEmpty()) {
            headers.set(HttpHeaderNames.AUTHORIZATION, called.user().authorization());
        }
    }

    /** What a webhook's URL is made of; of a service, the name stands for the host. */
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
                throw new WebhookFailure(e.message());
            }
        }

        private static int port(String digits) {
            if (digits.isEmpty()) {
                return HTTPS;
            }
            if (!PORT.matcher(digits).matches() || Integer.parseInt(digits) > LAST_PORT) {
                throw new WebhookFailure("dial tcp: address " + digits + ": invalid port");
            }
            return Integer.parseInt(digits);
        }

        String url() {
            return "https://" + authority + path;
        }
    }

    /** An answer as it came. */
    private record Answer(int code, String contentType, byte[] body) {

        ObjectNode json() {
            if (code < 200 || code > 206) {
                throw new WebhookFailure(refusal());
            }
            if (body.length == 0) {
                throw new WebhookFailure(
                        "0-length response with status code: " + code + " and content type: " + contentType);
            }
            try {
                return Json.parseObject(Unicode.json(body));
            } catch (ApiException e) {
                throw new WebhookFailure("couldn't get version/kind; json parse error: " + e.message());
            }
        }

        /** As upstream's client tells of codes: a Status speaks for itself. */
        private String refusal() {
            // only what says it is text is shown
            String text = contentType.startsWith("text/") ? new String(body, StandardCharsets.UTF_8).strip() : "";
            String told = status();
            if (told != null) {
                return told;
            }
            return switch (code) {
                case 400 -> "the server rejected our request for an unknown reason";
                case 401 -> "the server has asked for the client to provide credentials";
                case 403 -> text.isEmpty() ? "unknown" : text;
                case 404 -> "the server could not find the requested resource";
                case 405 -> "the server does not allow this method on the requested resource";
                case 429 -> "the server has received too many requests and has asked us to try again later";
                case 503 -> "the server is currently unable to handle the request";
                default ->
                    code >= 500
                            ? "an error on the server (" + Json.quote(text.isEmpty() ? "unknown" : text)
                                    + ") has prevented the request from succeeding"
                            : "the server responded with the status code " + code
                                    + " but did not return more information";
            };
        }

        private @Nullable String status() {
            try {
                ObjectNode status = Json.parseObject(Unicode.json(body));
                String message = status.path("message").asString("");
                return status.path("kind").asString("").equals("Status") && !message.isEmpty() ? message : null;
            } catch (ApiException e) {
                return null;
            }
        }
    }
}
