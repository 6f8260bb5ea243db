package io.davit.hpa.prometheus;

import io.davit.hpa.decision.Metrics.MissingException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** An HTTP client for untrusted servers that may be slow or unavailable. It does not follow redirects. */
final class BoundedHttpClient {

    private static final long MOST_BYTES = 2 << 20;

    private static final HttpClient CLIENT = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();

    private BoundedHttpClient() {}

    static HttpResponse<String> send(HttpRequest.Builder request, Duration timeout) throws MissingException {
        return await(begin(request), timeout);
    }

    static CompletableFuture<HttpResponse<String>> begin(HttpRequest.Builder request) {
        return CLIENT.sendAsync(request.build(), BodyHandlers.limiting(BodyHandlers.ofString(), MOST_BYTES));
    }

    static HttpResponse<String> await(CompletableFuture<HttpResponse<String>> answer, Duration timeout)
            throws MissingException {
        try {
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new MissingException("timed out after " + timeout.toMillis() + " ms");
        } catch (ExecutionException e) {
            throw new MissingException(reason(e.getCause() == null ? e : e.getCause(), timeout));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MissingException("interrupted");
        } finally {
            answer.cancel(true); // no effect if the response has arrived
        }
    }

    private static String reason(Throwable failure, Duration timeout) {
        return switch (failure) {
            case HttpTimeoutException _ -> "timed out after " + timeout.toMillis() + " ms";
            case ConnectException _ -> "connection refused";
            default -> failure.getMessage() == null ? failure.toString() : failure.getMessage();
        };
    }
}
