package io.davit.admin.client;

import io.davit.admin.client.Transport.Body;
import io.davit.admin.client.Transport.Request;
import io.davit.admin.client.Transport.Response;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A minimal untyped HTTP client for the Kubernetes API. It repeats a request after a 429 response with {@code
 * Retry-After}, as kubectl does, and after a 401 response if the kubeconfig then yields other credentials.
 */
public final class RawApiClient implements AutoCloseable {

    private static final int HTTP_UNAUTHORIZED = 401;
    private static final int HTTP_NOT_FOUND = 404;
    private static final int HTTP_TOO_MANY_REQUESTS = 429;
    private static final int MAX_RETRIES = 10;
    private static final String JSON_MEDIA_TYPE = "application/json";

    private final Function<ClientConfig, Transport> transportFactory;

    /** By client certificate, because a renewed one needs new connections. */
    private final Map<String, Transport> transportsByCertificate = new ConcurrentHashMap<>();

    private volatile ClientConfig clientConfig;

    public RawApiClient(ClientConfig clientConfig) {
        this.clientConfig = clientConfig;
        this.transportFactory = Transport::create;
    }

    /**
     * @param tls overrides the TLS settings of {@code clientConfig}; null for plain HTTP
     */
    public RawApiClient(ClientConfig clientConfig, @Nullable SSLContext tls) {
        this.clientConfig = clientConfig;
        this.transportFactory = _ -> new JdkTransport(tls);
    }

    /** A response. The body is a JSON object for every status code. */
    public record ApiResponse(int code, ObjectNode body) {

        public boolean isOk() {
            return code == 200;
        }

        /** Returns the message of a {@code Status} response. */
        public String message() {
            return body.path("message").asString("the server returned HTTP " + code);
        }
    }

    public URI server() {
        return clientConfig.server();
    }

    /**
     * @throws ClientException if no response is received
     */
    public ApiResponse get(String path, String accept) {
        return readResponse(send("GET", path, accept, null));
    }

    public ApiResponse get(String path) {
        return get(path, JSON_MEDIA_TYPE);
    }

    /** Creates or updates the object with server-side apply. */
    public ApiResponse apply(String path, ObjectNode object) {
        Body body = new Body("application/apply-patch+yaml", Json.text(object));
        return readResponse(send("PATCH", path + "?fieldManager=davit&force=true", JSON_MEDIA_TYPE, body));
    }

    /** Sends a POST request without a body. */
    public ApiResponse post(String path) {
        return readResponse(send("POST", path, JSON_MEDIA_TYPE, null));
    }

    /** Creates an object in the collection at the path. */
    public ApiResponse create(String path, ObjectNode object) {
        return readResponse(send(
                "POST", path + "?fieldManager=davit", JSON_MEDIA_TYPE, new Body(JSON_MEDIA_TYPE, Json.text(object))));
    }

    /** Replaces the object, or its subresource, at the path. */
    public ApiResponse update(String path, ObjectNode object) {
        return readResponse(send(
                "PUT", path + "?fieldManager=davit", JSON_MEDIA_TYPE, new Body(JSON_MEDIA_TYPE, Json.text(object))));
    }

    private ApiResponse readResponse(Response response) {
        try (InputStream in = response.body()) {
            if (Json.parse(in.readAllBytes()) instanceof ObjectNode body) {
                return new ApiResponse(response.code(), body);
            }
        } catch (IOException e) {
            throw toClientException(e);
        } catch (ApiException e) {
            if (response.code() == HTTP_NOT_FOUND) {
                // API servers respond like this for API groups that they do not serve
                return new ApiResponse(
                        HTTP_NOT_FOUND,
                        Json.object().put("message", "the server could not find the requested resource"));
            }
        }
        throw nonJsonResponseError(response.code());
    }

    /** Reads a stream of JSON objects to its end. The query must set {@code timeoutSeconds} so that the stream ends. */
    public Iterable<JsonNode> streamJson(String path) {
        BufferedReader lines = new BufferedReader(
                new InputStreamReader(send("GET", path, JSON_MEDIA_TYPE, null).body(), StandardCharsets.UTF_8));
        return () -> lines.lines().map(Json::parse).iterator();
    }

    /** Streams the response body. The caller must close the stream. */
    public InputStream download(String path) {
        Response response = send("GET", path, "*/*", null);
        if (response.code() == 200) {
            return response.body();
        }
        try (InputStream rejection = response.body()) {
            throw new ClientException(
                    response.code(),
                    server() + " responded with " + response.code() + ": "
                            + Json.parse(rejection.readAllBytes())
                                    .path("message")
                                    .asString(""));
        } catch (IOException | ApiException e) {
            throw nonJsonResponseError(response.code());
        }
    }

    @Override
    public void close() {
        transportsByCertificate.values().forEach(Transport::close);
    }

    private Response send(String method, String path, String accept, @Nullable Body body) {
        boolean reauthenticated = false;
        try {
            for (int retries = 0; ; retries++) {
                ClientConfig used = refreshConfig();
                Response response = transportFor(used).send(buildRequest(used, method, path, accept, body));
                Optional<Duration> delay = retries < MAX_RETRIES ? retryDelay(response) : Optional.empty();
                if (response.code() == HTTP_UNAUTHORIZED && !reauthenticated) {
                    reauthenticated = true;
                    used.onUnauthorized();
                    delay = refreshConfig().equals(used) ? Optional.empty() : Optional.of(Duration.ZERO);
                }
                if (delay.isEmpty()) {
                    return response;
                }
                response.body().close();
                Thread.sleep(delay.get());
            }
        } catch (IOException e) {
            throw toClientException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClientException("interrupted", e);
        }
    }

    private ClientConfig refreshConfig() {
        ClientConfig refreshedConfig = clientConfig.withRefreshedCredentials();
        clientConfig = refreshedConfig;
        return refreshedConfig;
    }

    private Transport transportFor(ClientConfig config) {
        String certificate = config.kubeconfigSource() == null
                ? ""
                : config.kubeconfigSource().credentials().certificatePem();
        return transportsByCertificate.computeIfAbsent(certificate, _ -> transportFactory.apply(config));
    }

    private static Request buildRequest(
            ClientConfig config, String method, String path, String accept, @Nullable Body body) {
        Map<String, List<String>> headers = new LinkedHashMap<>(config.headers());
        headers.put("Accept", List.of(accept));
        headers.put("User-Agent", List.of("davit"));
        return new Request(method, URI.create(config.server() + path), headers, body);
    }

    /** Returns how long a 429 response asks to wait, unless that is longer than a user would. */
    private static Optional<Duration> retryDelay(Response response) {
        return Optional.of(response.retryAfter().strip())
                .filter(seconds -> response.code() == HTTP_TOO_MANY_REQUESTS && seconds.matches("[0-9]{1,9}"))
                .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)))
                .filter(delay -> delay.compareTo(Transport.TIMEOUT) <= 0);
    }

    private ClientException toClientException(IOException e) {
        URI proxy = clientConfig.proxyUrl();
        String message = switch (e) {
            case SSLException _ ->
                "TLS handshake with " + server() + " failed: does the kubeconfig belong to this server? ("
                        + e.getMessage() + ")";
            case HttpTimeoutException _ ->
                "no response from " + server() + " within " + Transport.TIMEOUT.toSeconds() + " seconds";
            case ConnectException _
            when proxy != null ->
                "cannot reach " + server() + " through the proxy " + proxy.getHost() + ":" + proxy.getPort() + ": "
                        + e.getMessage();
            case ConnectException _ -> "cannot reach " + server() + ": is it running? (./davit up)";
            default -> "lost the connection to " + server() + ": " + e.getMessage();
        };
        return new ClientException(message, e);
    }

    private ClientException nonJsonResponseError(int code) {
        return new ClientException(
                code == HTTP_TOO_MANY_REQUESTS
                        ? server() + " has too many requests: try again later"
                        : server() + " is not a Kubernetes API server: it returned HTTP " + code
                                + " without a JSON body");
    }
}
