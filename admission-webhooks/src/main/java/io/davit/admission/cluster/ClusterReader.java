package io.davit.admission.cluster;

import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/** Sends GET requests to an API server. */
public interface ClusterReader {

    /** @throws Refused when the server answers with an error */
    ObjectNode get(String path, String accept);

    /** An answer of the API server that is an error. */
    final class Refused extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final int code;

        public Refused(int code, String message) {
            super(message);
            this.code = code;
        }

        public boolean isNotFound() {
            return code == HttpURLConnection.HTTP_NOT_FOUND;
        }
    }

    default ObjectNode get(String path) {
        return get(path, "application/json");
    }

    /**
     * Gives each object of a resource to an action, with its {@code apiVersion} and {@code kind}. One page is in memory at a time.
     *
     * @param namespace empty for all
     */
    default void list(ServedResource resource, String namespace, Consumer<ObjectNode> action) {
        String next = "";
        do {
            ObjectNode page = get(resource.path(namespace) + "?limit=250&continue="
                    + URLEncoder.encode(next, StandardCharsets.UTF_8));
            page.path("items").forEach(item -> action.accept(resource.typed((ObjectNode) item)));
            next = page.at("/metadata/continue").asString("");
        } while (!next.isEmpty());
    }
}
