package io.davit.console;

import io.davit.apiserver.request.Query;
import io.davit.apiserver.security.Frontend.Visitor;
import tools.jackson.databind.JsonNode;

/** What the page asks beside the Kubernetes API, at {@code /console/ask/TOPIC}: explanations, and the timeline. */
@FunctionalInterface
public interface Answers {

    /**
     * Answers with no more than the visitor may read. It may block.
     *
     * @throws io.davit.model.error.ApiException for a question that has no answer
     */
    JsonNode answer(String topic, Query query, Visitor visitor);
}
