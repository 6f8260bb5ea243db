package io.davit.app.client;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A minimal untyped HTTP client for the Kubernetes API. */
public final class RawApiClient implements AutoCloseable {

    private static final int NOT_FOUND = 404;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final ClientConfig clientConfig;
    private final HttpClient client;

    public RawApiClient(ClientConfig clientConfig) {
        this(clientConfig, clientConfig.server().getScheme().equals("https") ? clientConfig.tls() : null);
    }

    /**
     * @param tls overrides the TLS settings of {@code access}; null for plain HTTP
     */
    public RawApiClient(ClientConfig clientConfig, @Nullable SSLContext tls) {
        this.clientConfig = clientConfig;
        HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(PATIENCE);
        this.client = (tls == null ? builder : builder.sslContext(tls)).build();
    }

    /** A response. The body is a JSON object for every status code. */
    public record Answer(int code, ObjectNode body) {

        public boolean ok() {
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
    public Answer get(String path, String accept) {
        return answer(send(path, accept, BodyHandlers.ofByteArray()));
    }

    public Answer get(String path) {
        return get(path, "application/json");
    }

    /** Creates or updates the object with server-side apply. */
    public Answer apply(String path, ObjectNode object) {
        HttpRequest.Builder request = request(path + "?fieldManager=davit&force=true", "application/json")
                .header("Content-Type", "application/apply-patch+yaml")
                .method("PATCH", HttpRequest.BodyPublishers.ofByteArray(Json.bytes(object)));
        return answer(send(request.build(), BodyHandlers.ofByteArray()));
    }

    /** Sends a POST request without a body. */
    public Answer post(String path) {
        HttpRequest.Builder request = request(path, "application/json").POST(HttpRequest.BodyPublishers.noBody());
        return answer(send(request.build(), BodyHandlers.ofByteArray()));
    }

    /** Creates an object in the collection at the path. */
    public Answer create(String path, ObjectNode object) {
        HttpRequest.Builder request = request(path + "?fieldManager=davit", "application/json")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(object)));
        return answer(send(request.build(), BodyHandlers.ofByteArray()));
    }

    private Answer answer(HttpResponse<byte[]> response) {
        try {
            if (Json.parse(response.body()) instanceof ObjectNode body) {
                return new Answer(response.statusCode(), body);
            }
        } catch (ApiException e) {
            if (response.statusCode() == NOT_FOUND) {
                // API servers respond like this for API groups that they do not serve
                return new Answer(
                        NOT_FOUND, Json.object().put("message", "the server could not find the requested resource"));
            }
        }
        throw notAnApiServer(response.statusCode());
    }

    /** Reads a stream of JSON objects to its end. The query must set {@code timeoutSeconds} so that the stream ends. */
    public Iterable<JsonNode> stream(String path) {
        HttpResponse<java.util.stream.Stream<String>> response = send(path, "application/json", BodyHandlers.ofLines());
        return () -> response.body().map(Json::parse).iterator();
    }

    /** Streams the response body. The caller must close the stream. */
    public InputStream download(String path) {
        HttpResponse<InputStream> response = send(path, "*/*", BodyHandlers.ofInputStream());
        if (response.statusCode() == 200) {
            return response.body();
        }
        try (InputStream refusal = response.body()) {
            throw new ClientException(server() + " answered " + response.statusCode() + ": "
                    + Json.parse(refusal.readAllBytes()).path("message").asString(""));
        } catch (IOException | ApiException e) {
            throw notAnApiServer(response.statusCode());
        }
    }

    @Override
    public void close() {
        client.close();
    }

    private <T> HttpResponse<T> send(String path, String accept, HttpResponse.BodyHandler<T> how) {
        return send(request(path, accept).build(), how);
    }

    private HttpRequest.Builder request(String path, String accept) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(clientConfig.server() + path))
                .timeout(PATIENCE)
                .header("Accept", accept)
                .header("User-Agent", "davit");
        if (!clientConfig.token().isEmpty()) {
            request.header("Authorization", "Bearer " + clientConfig.token());
        }
        return request;
    }

    private <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> how) {
        try {
            return client.send(request, how);
        } catch (SSLException e) {
            throw new ClientException(
                    "TLS handshake with " + server() + " failed: does the kubeconfig belong to this server? ("
                            + e.getMessage() + ")",
                    e);
        } catch (HttpTimeoutException e) {
            throw new ClientException(
                    "no response from " + server() + " within " + PATIENCE.toSeconds() + " seconds", e);
        } catch (ConnectException e) {
            throw new ClientException("cannot reach " + server() + ": is it running? (./davit up)", e);
        } catch (IOException e) {
            throw new ClientException("lost the connection to " + server() + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClientException("interrupted", e);
        }
    }

    private ClientException notAnApiServer(int code) {
        return new ClientException(
                server() + " is not a Kubernetes API server: it returned HTTP " + code + " without a JSON body");
    }
}
