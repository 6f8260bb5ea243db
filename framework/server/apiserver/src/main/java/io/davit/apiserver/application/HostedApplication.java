package io.davit.apiserver.application;

import io.davit.kinds.ResourceDefinition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** An application that uses the server as its own API layer. The server opens its port only when the application asks it to. */
public interface HostedApplication {

    /** Webhooks below this URL are called in the process. Any other server fails to resolve the reserved name. */
    String WEBHOOK_URL = "https://application.davit.invalid";

    /** The non-resource paths that the application serves. */
    String PATH_PREFIX = "/davit/application/";

    /** @param body JSON if the code is 200, and otherwise a message */
    record Response(int code, byte[] body) {

        public static Response error(int code, String message) {
            return new Response(code, message.getBytes(StandardCharsets.UTF_8));
        }

        public String contentType() {
            return code == 200 ? "application/json" : "text/plain; charset=utf-8";
        }
    }

    /** Returns whether clients can discover and use a resource. Clients in the process can also read the others. */
    boolean serves(ResourceDefinition resource);

    /**
     * Returns the admission webhooks, as the array of a webhook configuration.
     *
     * @throws io.davit.model.error.ApiException while they are unknown, which rejects the write
     */
    JsonNode admissionWebhooks(boolean mutating);

    /** Calls the webhook at a path below {@link #WEBHOOK_URL}. */
    Response review(String path, byte[] review, Duration timeout);

    /** Handles an authorized request for a path below {@link #PATH_PREFIX}. May block. */
    Response handle(String method, String path, byte[] body);

    /** Returns what the other servers on a shared store learn from this server's identity Lease. */
    Map<String, String> leaseAnnotations(int port);
}
