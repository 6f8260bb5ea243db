package io.davit.operator.runtime.connection;

import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.vertx.core.http.StreamResetException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Resends a request whose HTTP/2 stream was refused, as when a GOAWAY arrives while it waits for a connection. The server
 * has not processed it, so this is safe for any method, and also applies if the caller has disabled retries.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9113#name-request-reliability">RFC 9113, Request Reliability</a>
 */
final class RefusedStreams {

    private static final int MAX_RETRIES = 10;

    private RefusedStreams() {}

    static <T> CompletableFuture<T> retry(StandardHttpRequest request, Supplier<CompletableFuture<T>> attempt) {
        // A stream can be read only once.
        return retry(attempt, request.body() instanceof StandardHttpRequest.InputStreamBodyContent ? 0 : MAX_RETRIES);
    }

    private static <T> CompletableFuture<T> retry(Supplier<CompletableFuture<T>> attempt, int retries) {
        return attempt.get()
                .exceptionallyCompose(failure -> retries > 0 && isRefusal(failure)
                        ? retry(attempt, retries - 1)
                        : CompletableFuture.failedFuture(failure));
    }

    private static boolean isRefusal(@Nullable Throwable failure) {
        return switch (failure) {
            case null -> false;
            case Http2Exception local -> local.error() == Http2Error.REFUSED_STREAM;
            case StreamResetException remote -> remote.getCode() == Http2Error.REFUSED_STREAM.code();
            default -> isRefusal(failure.getCause());
        };
    }
}
