package io.davit.hpa.http;

import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.pki.PkiException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client for servers that may be slow, unavailable or hostile. It limits the duration of a request and the size
 * of its response, follows no redirects and uses no proxy. Requests do not wait for each other's connections.
 */
public final class BoundedHttpClient implements AutoCloseable {

    /** The client for pods and for servers that the administrator has configured. */
    public static final BoundedHttpClient UNRESTRICTED = new BoundedHttpClient(unused -> true, Integer.MAX_VALUE);

    private static final int MAX_RESPONSE_BYTES = 2 << 20;
    private static final int LARGE_RESPONSE_THRESHOLD = 32 << 10;
    private static final int MAX_LARGE_RESPONSES = 8;

    private final CloseableHttpClient client;
    private final RequestLimiter largeResponses;
    private final String namespace;

    /** A response, with its body decoded as UTF-8. */
    public record Response(int status, String body) {

        /** Describes the status for an error message. */
        public String describeStatus() {
            return "HTTP status " + status + (status / 100 == 3 ? " (redirects are not followed)" : "");
        }
    }

    /** Creates a client that connects only to addresses that the allowlist permits. */
    public BoundedHttpClient(EndpointAllowlist allowlist) {
        this(allowlist::allows, MAX_LARGE_RESPONSES);
    }

    private BoundedHttpClient(Predicate<InetAddress> isAllowed, int maxLargeResponses) {
        this.largeResponses = new RequestLimiter(maxLargeResponses);
        this.namespace = "";
        this.client = HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setDnsResolver(new AllowlistDnsResolver(isAllowed))
                        .setTlsSocketStrategy(BoundedHttpClient::handshake)
                        .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                                .http1Config(Http1Config.custom()
                                        .setMaxLineLength(8192)
                                        .setMaxHeaderCount(64)
                                        .build())
                                .build())
                        .setMaxConnTotal(Integer.MAX_VALUE)
                        .setMaxConnPerRoute(Integer.MAX_VALUE)
                        .setDefaultConnectionConfig(ConnectionConfig.custom()
                                .setValidateAfterInactivity(TimeValue.ofSeconds(1))
                                .setTimeToLive(TimeValue.of(Endpoint.MAX_CONNECTION_AGE))
                                .build())
                        .build())
                .evictIdleConnections(TimeValue.ofSeconds(30))
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableCookieManagement()
                .disableAuthCaching()
                .disableContentCompression()
                .setProxySelector(ProxySelector.of(null))
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setProtocolUpgradeEnabled(false)
                        .setAuthenticationEnabled(false)
                        .build())
                .setUserAgent("davit-hpa")
                .build();
    }

    private BoundedHttpClient(BoundedHttpClient shared, String namespace) {
        this.client = shared.client;
        this.largeResponses = shared.largeResponses;
        this.namespace = namespace;
    }

    /** Returns a view with the same connections, whose large responses count toward a namespace's share. */
    public BoundedHttpClient forNamespace(String namespace) {
        return new BoundedHttpClient(this, namespace);
    }

    private static SSLSocket handshake(
            Socket socket, String host, int port, @Nullable Object attachment, HttpContext context) throws IOException {
        Endpoint.Tls tls = (Endpoint.Tls) HttpClientContext.cast(context).getUserToken();
        try {
            return new DefaultClientTlsStrategy(tls.createSslContext())
                    .upgrade(socket, host, port, attachment, context);
        } catch (GeneralSecurityException | PkiException e) {
            throw new SSLException("invalid ca.crt, tls.crt or tls.key: " + e.getMessage(), e);
        }
    }

    /**
     * Sends a request and waits for the whole response.
     *
     * @param form the URL-encoded body of a POST request; null for a GET request
     */
    public Response send(Endpoint endpoint, @Nullable String form, Duration timeout) throws MissingException {
        return await(sendAsync(endpoint, form), timeout, timeout);
    }

    /** Starts a request, which the caller must {@linkplain #await await}. */
    public Future<Response> sendAsync(Endpoint endpoint, @Nullable String form) {
        FutureTask<Response> response = new FutureTask<>(() -> exchange(endpoint, form));
        // Interrupting a virtual thread closes the socket on which it is blocked.
        Thread.ofVirtual().name("metrics-request").start(response);
        return response;
    }

    private Response exchange(Endpoint endpoint, @Nullable String form) throws IOException {
        URI url = endpoint.url();
        HttpUriRequestBase request = new HttpUriRequestBase(
                form == null ? "GET" : "POST",
                URI.create(endpoint + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery())));
        Endpoint.Login.of(url)
                .ifPresent(login -> request.setHeader(
                        "Authorization", Endpoint.basicAuthorization(login.username(), login.password())));
        endpoint.headers().forEach(request::setHeader);
        if (form != null) {
            request.setEntity(new StringEntity(form, ContentType.create("application/x-www-form-urlencoded")));
        }
        HttpClientContext context = HttpClientContext.create();
        context.setUserToken(endpoint.tls()); // the pool leases a connection only to an equal token
        return client.execute(request, context, response -> readResponse(request, response));
    }

    private Response readResponse(HttpUriRequestBase request, ClassicHttpResponse response) throws IOException {
        if (response.getEntity() == null) {
            return new Response(response.getCode(), "");
        }
        InputStream content = response.getEntity().getContent();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(content.readNBytes(LARGE_RESPONSE_THRESHOLD));
        if (body.size() == LARGE_RESPONSE_THRESHOLD) {
            try {
                readLargeBody(content, body);
            } catch (IOException | CancellationException e) {
                request.cancel(); // closing the response would read the rest
                throw e;
            }
        }
        return new Response(response.getCode(), body.toString(StandardCharsets.UTF_8));
    }

    /** Only a few large responses are read at a time, so that they cannot exhaust the heap. */
    private void readLargeBody(InputStream content, ByteArrayOutputStream body) throws IOException {
        body.writeBytes(largeResponses.call(
                namespace, () -> content.readNBytes(MAX_RESPONSE_BYTES - LARGE_RESPONSE_THRESHOLD + 1)));
        if (body.size() > MAX_RESPONSE_BYTES) {
            throw new IOException("the response is larger than 2 MiB");
        }
    }

    /**
     * Waits for a response, and cancels the request if it takes longer.
     *
     * @param remaining the time that is left of the timeout
     */
    public static <T> T await(Future<T> response, Duration remaining, Duration timeout) throws MissingException {
        try {
            return response.get(remaining.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new MissingException("timed out after " + timeout.toMillis() + " ms");
        } catch (ExecutionException e) {
            throw new MissingException(describeFailure(Objects.requireNonNullElse(e.getCause(), e)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MissingException("interrupted");
        } finally {
            response.cancel(true); // no effect if the response has arrived
        }
    }

    private static String describeFailure(Throwable failure) {
        return switch (failure) {
            case ConnectException ignored -> "connection refused";
            case SSLException ignored -> "TLS failed: " + failure.getMessage();
            // The message would quote what a server of another protocol has sent.
            case ClientProtocolException ignored -> "not an HTTP response";
            default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        };
    }

    @Override
    public void close() {
        client.close(CloseMode.IMMEDIATE);
    }
}
