package io.davit.admission.library;

import io.davit.model.json.Json;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Expands the abbreviations in the source of a built-in policy into a ValidatingAdmissionPolicy.
 *
 * <p>A validation with {@code require} instead of {@code expression} tests each element {@code it} of the list {@code
 * forEach}, which defaults to all containers. Its message ends with the {@code offender} expression of each element
 * that fails.
 */
final class PolicySource {

    private static final String CONTAINERS_EXPRESSION = "variables.containers";
    private static final String DEFAULT_VIOLATOR_NAME_EXPRESSION = "has(it.name) ? 'container ' + it.name : 'the pod'";

    private PolicySource() {}

    /** Returns the base with the lists of the other spec appended, and its other fields set. */
    static ObjectNode mergeSpec(ObjectNode base, JsonNode spec) {
        for (Map.Entry<String, JsonNode> property : spec.properties()) {
            if (base.get(property.getKey()) instanceof ArrayNode common
                    && property.getValue() instanceof ArrayNode more) {
                common.addAll(more);
            } else {
                base.set(property.getKey(), property.getValue());
            }
        }
        return base;
    }

    static void expandValidations(ObjectNode spec) {
        for (JsonNode each : spec.path("validations")) {
            if (each instanceof ObjectNode validation && validation.has("require")) {
                String list = removeField(validation, "forEach", CONTAINERS_EXPRESSION);
                String test = removeField(validation, "require", "");
                String offender = removeField(validation, "offender", DEFAULT_VIOLATOR_NAME_EXPRESSION);
                String message = removeField(
                        validation,
                        "messageExpression",
                        Json.quote(validation.path("message").asString("")));
                validation.put("expression", "%s.all(it, %s)".formatted(list, test));
                validation.put(
                        "messageExpression",
                        "%s + ': violated by ' + %s.filter(it, !(%s)).map(it, string(%s)).join(', ')"
                                .formatted(message, list, test, offender));
            }
        }
    }

    private static String removeField(ObjectNode validation, String field, String fallback) {
        JsonNode value = validation.remove(field);
        return value == null ? fallback : value.asString("");
    }
}
