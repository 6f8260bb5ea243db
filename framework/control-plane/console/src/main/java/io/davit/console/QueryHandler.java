package io.davit.console;

import io.davit.apiserver.request.Query;
import io.davit.apiserver.security.Frontend.Visitor;
import tools.jackson.databind.JsonNode;

/**
 * Handles the console's own queries at {@code /console/ask/TOPIC}, which the Kubernetes API cannot serve: explanations
 * and the timeline.
 */
@FunctionalInterface
public interface QueryHandler {

    /**
     * Returns the result of a query, limited to what the user is authorized to read. May block.
     *
     * @throws io.davit.model.error.ApiException if the query is invalid or has no result
     */
    JsonNode handle(String topic, Query query, Visitor visitor);

    /** Returns whether it explains pods, nodes, connections and policies. If not, the page omits those views. */
    default boolean explains() {
        return true;
    }

    /** Returns whether the server is an application's, which has neither the {@code davit} command nor its flags. */
    default boolean isApplication() {
        return false;
    }
}
