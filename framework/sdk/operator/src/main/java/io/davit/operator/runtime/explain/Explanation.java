package io.davit.operator.runtime.explain;

import io.davit.operator.runtime.status.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A record of what one reconciliation did, and why.
 *
 * @param resource such as {@code WebPage default/hello}
 * @param trigger such as {@code ConfigMap default/hello changed}
 * @param observed the arguments other than the resource, by the name of the method that provided them
 * @param actions the writes, in order
 * @param waitingFor the reasons why the resource is not ready
 * @param next the time of the next scheduled reconciliation
 */
public record Explanation(
        String resource,
        String trigger,
        Instant at,
        Duration took,
        Map<String, String> observed,
        List<Action> actions,
        List<Problem> waitingFor,
        @Nullable Instant next) {

    /**
     * One write of a reconciliation.
     *
     * @param method the operator method that caused it
     * @param verb {@code created}, {@code changed}, {@code deleted} or {@code called}
     * @param fields the first few fields that differed
     */
    public record Action(String method, String verb, String object, List<String> fields) {

        public String describe() {
            return verb + " " + object + (fields.isEmpty() ? "" : " (" + String.join(", ", fields) + ")");
        }
    }
}
