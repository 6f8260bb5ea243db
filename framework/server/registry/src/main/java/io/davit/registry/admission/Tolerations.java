package io.davit.registry.admission;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Merges and compares lists of tolerations.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/">Taints and
 *     tolerations</a>
 */
final class Tolerations {

    private Tolerations() {}

    /** Merges two lists, dropping tolerations that another one covers. */
    static ArrayNode merge(JsonNode first, JsonNode others) {
        List<JsonNode> all = new ArrayList<>();
        first.forEach(all::add);
        others.forEach(all::add);
        ArrayNode retained = Json.array();
        for (int i = 0; i < all.size(); i++) {
            JsonNode each = all.get(i);
            boolean redundant = covers(retained, each)
                    || all.subList(i + 1, all.size()).stream()
                            .anyMatch(later -> !later.equals(each) && covers(later, each));
            if (!redundant) {
                retained.add(each);
            }
        }
        return retained;
    }

    /** Returns whether one of these tolerations is a superset of the other. */
    static boolean covers(ArrayNode tolerations, JsonNode other) {
        return tolerations.valueStream().anyMatch(each -> covers(each, other));
    }

    private static boolean covers(JsonNode wide, JsonNode narrow) {
        if (wide.equals(narrow)) {
            return true;
        }
        boolean exists = stringField(wide, "operator").equals("Exists");
        boolean anyKey = exists && stringField(wide, "key").isEmpty();
        boolean anyEffect = stringField(wide, "effect").isEmpty();
        return (anyKey || stringField(wide, "key").equals(stringField(narrow, "key")))
                && (anyEffect || stringField(wide, "effect").equals(stringField(narrow, "effect")))
                && coversTolerationSeconds(wide, narrow)
                && (exists
                        || !stringField(narrow, "operator").equals("Exists")
                                && stringField(wide, "value").equals(stringField(narrow, "value")));
    }

    /** A toleration without {@code tolerationSeconds} lasts forever. */
    private static boolean coversTolerationSeconds(JsonNode wide, JsonNode narrow) {
        JsonNode max = wide.path("tolerationSeconds");
        JsonNode desired = narrow.path("tolerationSeconds");
        return !max.isNumber() || desired.isNumber() && desired.asLong() <= max.asLong();
    }

    private static String stringField(JsonNode toleration, String field) {
        return toleration.path(field).asString("");
    }
}
