package io.davit.apiserver.webhook;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends an HTTP request with a deadline for the entire response. */
public final class BoundedHttpCall {

    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private BoundedHttpCall() {}

    /**
     * Returns the response body, which is limited to 1 MiB.
     *
     * @throws IOException on timeout, or if the status is not 200 or 201; the message identifies the request
     */
    public static byte[] send(HttpClient client, HttpRequest request, Duration timeout) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        CompletableFuture<HttpResponse<Void>> responseFuture = client.sendAsync(
                request, BodyHandlers.ofByteArrayConsumer(chunk -> chunk.ifPresent(bytes -> append(bytes, body))));
        try {
            HttpResponse<Void> response = responseFuture.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() != 200 && response.statusCode() != 201) {
                throw new IOException(request.uri() + " responded with " + response.statusCode());
            }
            return body.toByteArray();
        } catch (TimeoutException e) {
            responseFuture.cancel(true);
            throw new IOException("timed out waiting for a response from " + request.uri(), e);
        } catch (ExecutionException e) {
            throw new IOException("cannot reach " + request.uri() + ": " + describeFailure(e), e);
        } catch (InterruptedException e) {
            responseFuture.cancel(true);
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static void append(byte[] chunk, ByteArrayOutputStream body) {
        if (body.size() + chunk.length > MAX_RESPONSE_BYTES) {
            throw new IllegalStateException("the response is larger than 1 MiB");
        }
        body.writeBytes(chunk);
    }

    private static String describeFailure(ExecutionException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        String message = cause.getMessage();
        return message == null ? cause.getClass().getSimpleName() : message;
    }
}
