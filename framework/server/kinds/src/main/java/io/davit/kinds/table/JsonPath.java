package io.davit.kinds.table;

import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A path in the JSONPath dialect of Kubernetes: names, {@code ['quoted names']}, indices and slices, {@code *}, {@code ..},
 * unions and filters such as {@code [?(@.type=="Ready")]}. A dot in a name is escaped with a backslash, also between quotes.
 *
 * @see <a href="https://kubernetes.io/docs/reference/kubectl/jsonpath/">JSONPath support</a>
 */
final class JsonPath {

    private final List<JsonPathStep> steps;

    private JsonPath(List<JsonPathStep> steps) {
        this.steps = steps;
    }

    /** Parses a path; empty if it is invalid. */
    static Optional<JsonPath> parse(String expression) {
        try {
            return Optional.of(new JsonPath(JsonPathParser.parse(expression)));
        } catch (JsonPathException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns all values at the path, skipping missing fields. The result is empty if the path does not fit the
     * object's structure.
     */
    Optional<List<JsonNode>> find(JsonNode root) {
        try {
            return Optional.of(JsonPathStep.evaluate(steps, List.of(root)));
        } catch (JsonPathException e) {
            return Optional.empty();
        }
    }
}
