package io.davit.builtin.pods;

import io.davit.builtin.rules.Defaulting;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Turns {@code matchLabelKeys} and {@code mismatchLabelKeys} of a new pod into label selectors, with the values of the pod's own labels. */
final class MatchLabelKeys {

    private MatchLabelKeys() {}

    static void mergeIntoSelectors(ObjectNode pod) {
        Map<String, String> labels = Meta.of(pod).labels();
        JsonNode spec = pod.path("spec");
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            JsonNode affinity = spec.path("affinity").path(kind);
            for (ObjectNode term :
                    Defaulting.objectsInList(affinity, "requiredDuringSchedulingIgnoredDuringExecution")) {
                mergeIntoTerm(term, labels);
            }
            for (ObjectNode term :
                    Defaulting.objectsInList(affinity, "preferredDuringSchedulingIgnoredDuringExecution")) {
                if (term.get("podAffinityTerm") instanceof ObjectNode inner) {
                    mergeIntoTerm(inner, labels);
                }
            }
        }
        for (ObjectNode constraint : Defaulting.objectsInList(spec, "topologySpreadConstraints")) {
            mergeIntoTerm(constraint, labels);
        }
    }

    private static void mergeIntoTerm(ObjectNode term, Map<String, String> labels) {
        ObjectNode selector = Defaulting.objectOrNull(term, "labelSelector");
        if (selector != null) {
            addRequirements(term.path("matchLabelKeys"), "In", selector, labels);
            addRequirements(term.path("mismatchLabelKeys"), "NotIn", selector, labels);
        }
    }

    private static void addRequirements(
            JsonNode keys, String operator, ObjectNode selector, Map<String, String> labels) {
        for (JsonNode key : keys) {
            String value = labels.get(key.asString(""));
            if (value == null) {
                continue;
            }
            ArrayNode expressions = selector.get("matchExpressions") instanceof ArrayNode list ? list : Json.array();
            expressions.add(Json.object()
                    .put("key", key.asString(""))
                    .put("operator", operator)
                    .set("values", Json.array().add(value)));
            selector.set("matchExpressions", expressions);
        }
    }
}
