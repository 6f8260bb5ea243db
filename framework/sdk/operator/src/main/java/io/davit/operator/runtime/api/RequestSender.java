package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Sends requests synchronously. Any failure is thrown as a {@link KubernetesClientException}. */
record RequestSender(
        KubernetesClient client,
        HttpClient singleRetryClient,
        ObjectMapper mapper,
        Duration timeout,
        @Nullable WriteHandler writeHandler,
        RequestSupervisor supervisor) {

    private static final String JSON_MEDIA_TYPE = "application/json";

    RequestSender(KubernetesClient client, ObjectMapper mapper, Duration timeout, RequestSupervisor supervisor) {
        this(client, withRetries(client, 1), mapper, timeout, null, supervisor);
    }

    private static HttpClient withRetries(KubernetesClient client, int limit) {
        RequestConfig config = new RequestConfigBuilder(
                        client.getConfiguration().getRequestConfig())
                .withRequestRetryBackoffLimit(limit)
                .build();
        return client.getHttpClient().newBuilder().tag(config).build();
    }

    RequestSender withClient(KubernetesClient other) {
        return new RequestSender(other, withRetries(other, 1), mapper, timeout, writeHandler, supervisor);
    }

    RequestSender withWriteHandler(WriteHandler handler) {
        return new RequestSender(client, singleRetryClient, mapper, timeout, handler, supervisor);
    }

    byte[] read(String path, String accept) {
        return exchange(client.getHttpClient(), "GET", path, newRequest(path, accept));
    }

    /** Accepts gzip, as client-go does: the API server compresses large responses, which saves decrypting them. */
    <R> R readCompressed(String path, String accept, BodyParser<R> parser) {
        byte[] body = exchange(
                client.getHttpClient(), "GET", path, newRequest(path, accept).header("Accept-Encoding", "gzip"));
        return parseResponse("GET", path, body, bytes -> parser.parse(decompress(bytes)));
    }

    /** Checks the content instead of the header, because some HTTP clients decompress it themselves. */
    private static byte[] decompress(byte[] body) throws IOException {
        if (body.length < 2 || body[0] != 0x1f || body[1] != (byte) 0x8b) {
            return body;
        }
        try (InputStream plain = new GZIPInputStream(new ByteArrayInputStream(body), 8192)) {
            return plain.readAllBytes();
        }
    }

    /** Parses a response body. */
    interface BodyParser<R> {
        R parse(byte[] body) throws IOException;
    }

    <R> R read(String path, String accept, BodyParser<R> parser) {
        return parseResponse("GET", path, read(path, accept), parser);
    }

    <R> R send(String method, String path, String contentType, @Nullable Object body, Class<R> response) {
        return send(method, path, contentType, body, JSON_MEDIA_TYPE, response);
    }

    <R> R send(
            String method, String path, String contentType, @Nullable Object body, String accept, Class<R> response) {
        return parseResponse(
                method,
                path,
                sendForBytes(method, path, contentType, body, accept),
                bytes -> mapper.readValue(bytes, response));
    }

    /**
     * @return the raw response body
     */
    byte[] sendForBytes(String method, String path, String contentType, @Nullable Object body) {
        return sendForBytes(method, path, contentType, body, JSON_MEDIA_TYPE);
    }

    private byte[] sendForBytes(String method, String path, String contentType, @Nullable Object body, String accept) {
        if (writeHandler != null) {
            return serialize(method, path, writeHandler.handle(method, path, contentType, mapper.valueToTree(body)))
                    .getBytes(StandardCharsets.UTF_8);
        }
        HttpRequest.Builder request =
                newRequest(path, accept).method(method, contentType, serialize(method, path, body));
        if (method.equals("POST") && (path.endsWith("/eviction") || path.contains("/eviction?"))) {
            // The client would retry a denial for many seconds, after which the decision to evict is outdated.
            return exchange(withRetries(client, 0), method, path, request);
        }
        if (contentType.equals(ApiClient.APPLY_PATCH_MEDIA_TYPE) || path.endsWith("?dryRun=All")) {
            // The client retries each 500 for many seconds, during which an invalid object would hold a worker.
            try {
                return exchange(singleRetryClient, method, path, request);
            } catch (KubernetesClientException e) {
                boolean isTransient = e.getCode() == 429 || e.getCode() >= 500 || e.getCause() instanceof IOException;
                if (!isTransient || ApiClient.isInvalid(e)) {
                    throw e;
                }
            }
        }
        return exchange(client.getHttpClient(), method, path, request);
    }

    /**
     * Returns the response body as soon as the response starts. The stream fails if it is idle for longer than the
     * given time.
     */
    InputStream openStream(String path, String accept, Duration idleTimeout) {
        HttpResponse<InputStream> response = awaitResponse(
                client.getHttpClient(),
                "GET",
                path,
                newRequest(path, accept),
                idleTimeout.plus(timeout),
                InputStream.class);
        if (response.isSuccessful()) {
            return response.body();
        }
        try (InputStream body = response.body()) {
            throw toException("GET", path, response.code(), body.readAllBytes());
        } catch (IOException e) {
            throw toException("GET", path, response.code(), new byte[0]);
        }
    }

    private HttpRequest.Builder newRequest(String path, String accept) {
        String server = client.getMasterUrl().toString();
        return client.getHttpClient()
                .newHttpRequestBuilder()
                .uri((server.endsWith("/") ? server.substring(0, server.length() - 1) : server) + path)
                .header("Accept", accept);
    }

    private String serialize(String method, String path, @Nullable Object body) {
        try {
            return body == null ? "" : mapper.writeValueAsString(body);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    method + " " + path + ": the body cannot be written as JSON: " + e.getOriginalMessage(), e);
        }
    }

    <R> R parseResponse(String method, String path, byte[] body, BodyParser<R> parser) {
        try {
            return parser.parse(body);
        } catch (IOException e) {
            throw new KubernetesClientException(
                    method + " " + path + ": cannot read the response: " + e.getMessage(), e);
        }
    }

    private byte[] exchange(HttpClient http, String method, String path, HttpRequest.Builder request) {
        HttpResponse<byte[]> response = awaitResponse(http, method, path, request, timeout, byte[].class);
        if (!response.isSuccessful()) {
            throw toException(method, path, response.code(), response.body());
        }
        return response.body();
    }

    private <B> HttpResponse<B> awaitResponse(
            HttpClient http,
            String method,
            String path,
            HttpRequest.Builder request,
            Duration idleTimeout,
            Class<B> body) {
        CompletableFuture<HttpResponse<B>> response = http.sendAsync(
                request.timeout(idleTimeout.toMillis(), TimeUnit.MILLISECONDS).build(), body);
        try {
            return supervisor.await(path, response, timeout.plusSeconds(1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KubernetesClientException(method + " " + path + " was interrupted", e);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            if (cause instanceof KubernetesClientException rejected && rejected.getCode() > 0) {
                throw rejected;
            }
            Causes.findOutOfMemoryError(cause).ifPresent(Causes::reportUncaught);
            throw new KubernetesClientException(method + " " + path + " failed: " + Causes.describe(cause), cause);
        } catch (TimeoutException e) {
            throw new KubernetesClientException(method + " " + path + " timed out after " + timeout, e);
        } finally {
            // Has no effect if the response has arrived.
            response.cancel(true);
        }
    }

    private KubernetesClientException toException(String method, String path, int code, byte @Nullable [] body) {
        try {
            Status status = mapper.readValue(body == null ? new byte[0] : decompress(body), Status.class);
            if (status.getMessage() != null) {
                return new KubernetesClientException(status.getMessage(), code, status);
            }
        } catch (IOException e) {
            // The response comes from an intermediary such as a proxy, not from the API server.
        }
        return new KubernetesClientException("%s %s: HTTP status %d".formatted(method, path, code), code, null);
    }
}
