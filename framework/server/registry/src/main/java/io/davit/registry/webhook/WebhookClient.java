package io.davit.registry.webhook;

import java.time.Duration;
import tools.jackson.databind.node.ObjectNode;

/** Calls webhooks. The API server module implements the HTTP transport. */
public interface WebhookClient {

    /** A client that cannot reach any webhook. */
    WebhookClient NONE = (endpoint, review, timeout) -> {
        throw new WebhookCallException("this registry has no webhook client");
    };

    /**
     * Sends a review and blocks until the response arrives.
     *
     * @throws WebhookCallException if the call fails or the response is not a JSON object
     */
    ObjectNode call(WebhookEndpoint endpoint, ObjectNode review, Duration timeout);
}
