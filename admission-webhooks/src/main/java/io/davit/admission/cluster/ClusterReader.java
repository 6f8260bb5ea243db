package io.davit.admission.cluster;

import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/** Sends GET requests to an API server. */
public interface ClusterReader {

    /**
     * @throws RequestFailedException if the server responds with an error
     */
    ObjectNode get(String path, String accept);

    /** An error response from the API server. */
    final class RequestFailedException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final int code;

        public RequestFailedException(int code, String message) {
            super(message);
            this.code = code;
        }

        public boolean isNotFound() {
            return code == HttpURLConnection.HTTP_NOT_FOUND;
        }

        public boolean isForbidden() {
            return code == HttpURLConnection.HTTP_FORBIDDEN;
        }
    }

    default ObjectNode get(String path) {
        return get(path, "application/json");
    }

    /**
     * Passes each object of a resource to the action, with {@code apiVersion} and {@code kind} set. Holds one page in
     * memory at a time.
     *
     * @param namespace empty for all
     */
    default void list(ServedResource resource, String namespace, Consumer<ObjectNode> action) {
        list(resource, namespace, "", action);
    }

    /** Lists only the objects that match a field selector. */
    default void list(ServedResource resource, String namespace, String fieldSelector, Consumer<ObjectNode> action) {
        String selection = fieldSelector.isEmpty()
                ? ""
                : "&fieldSelector=" + URLEncoder.encode(fieldSelector, StandardCharsets.UTF_8);
        String next = "";
        do {
            next = readPage(
                    resource.path(namespace) + "?limit=250&continue=" + URLEncoder.encode(next, StandardCharsets.UTF_8)
                            + selection,
                    item -> action.accept(resource.withTypeMeta(item)));
        } while (!next.isEmpty());
    }

    /** Passes the items of one page to the action, and returns the continue token, which is empty for the last page. */
    default String readPage(String path, Consumer<ObjectNode> action) {
        ObjectNode page = get(path);
        page.path("items").forEach(item -> action.accept((ObjectNode) item));
        return page.at("/metadata/continue").asString("");
    }
}
