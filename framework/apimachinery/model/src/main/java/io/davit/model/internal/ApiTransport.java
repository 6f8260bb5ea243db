package io.davit.model.internal;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** Carries requests to an API server as method calls. It is all that a client and a server in one process share. */
public interface ApiTransport {

    /** Returns false for the paths that need a real connection. */
    boolean serves(String path);

    /** The result completes when the status and the headers are known. Cancelling it cancels the request. */
    CompletableFuture<Response> send(Request request);

    /**
     * @param target the URL-encoded path and query
     * @param watchExecutor sends the events of a watch, which then has no periodic bookmarks; null for the server's threads
     */
    record Request(
            String method,
            String target,
            Map<String, List<String>> headers,
            byte[] body,
            @Nullable Executor watchExecutor) {

        public Request withHeaders(Map<String, List<String>> others) {
            return new Request(method, target, others, body, watchExecutor);
        }

        public Request withWatchExecutor(Executor executor) {
            return new Request(method, target, headers, body, executor);
        }

        public String path() {
            int end = target.indexOf('?');
            return end < 0 ? target : target.substring(0, end);
        }

        /** Returns the first value of a header, or an empty string. */
        public String header(String name) {
            return headers.entrySet().stream()
                    .filter(header -> header.getKey().equalsIgnoreCase(name))
                    .flatMap(header -> header.getValue().stream())
                    .findFirst()
                    .orElse("");
        }

        /** Returns the URL-encoded value of a query parameter, or an empty string. */
        public String parameter(String name) {
            int start = Math.max(target.indexOf("?" + name + "="), target.indexOf("&" + name + "="));
            int end = target.indexOf('&', start + 1);
            return start < 0 ? "" : target.substring(start + name.length() + 2, end < 0 ? target.length() : end);
        }

        public boolean isWatch() {
            return List.of("true", "1").contains(parameter("watch"));
        }
    }

    /**
     * @param body must be subscribed to once: the request ends when it completes or is cancelled. Its arrays may be shared
     *     and must not be changed
     */
    record Response(int code, Map<String, List<String>> headers, Flow.Publisher<byte[]> body) {}
}
