package io.davit.admission.library;

import io.davit.admission.image.PodImage;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Expands the abbreviations in the source of a built-in policy into a ValidatingAdmissionPolicy.
 *
 * <p>A validation with {@code require} instead of {@code expression} tests each element {@code it} of the list {@code
 * forEach}, which defaults to all containers. Its message ends with the {@code offender} expression of each element
 * that fails. A variable whose expression is {@code $images} lists the {@linkplain PodImage#findAllExpression images} of the
 * pod.
 *
 * <p>{@code values} lists the expressions that tell one violation from another, each for a value or a list of values. An
 * existing violation may keep its combinations of them, but not gain one. Null stands for all values. The default is the
 * {@code offender}, and {@code $repository} is the image of {@code it} without its tag and digest.
 */
final class PolicySource {

    private static final String CONTAINERS_EXPRESSION = "variables.containers";
    private static final String DEFAULT_VIOLATOR_NAME_EXPRESSION = "has(it.name) ? 'container ' + it.name : 'the pod'";

    private static final String REPOSITORY_EXPRESSION = "it.image.split('@')[0].find('^(.*/)?[^:/]*')";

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

    static void expandVariables(ObjectNode spec) {
        for (JsonNode variable : spec.path("variables")) {
            if (variable.path("expression").asString("").equals("$images")) {
                ((ObjectNode) variable).put("expression", PodImage.findAllExpression("variables.pod"));
            }
        }
    }

    static void expandValidations(ObjectNode spec) {
        for (JsonNode each : spec.path("validations")) {
            ObjectNode validation = (ObjectNode) each;
            if (!validation.has("require")) {
                validation.put("values", "[" + valuesRow(validation, "''") + "]");
            } else {
                String list = removeField(validation, "forEach", CONTAINERS_EXPRESSION);
                String test = removeField(validation, "require", "");
                String offender = removeField(validation, "offender", DEFAULT_VIOLATOR_NAME_EXPRESSION);
                String message = removeField(
                        validation,
                        "messageExpression",
                        Json.quote(validation.path("message").asString("")));
                validation.put(
                        "values",
                        "%s.filter(it, !(%s)).map(it, %s)".formatted(list, test, valuesRow(validation, offender)));
                validation.put("expression", "%s.all(it, %s)".formatted(list, test));
                validation.put(
                        "messageExpression",
                        "%s + ': violated by ' + %s.filter(it, !(%s)).map(it, string(%s)).join(', ')"
                                .formatted(message, list, test, offender));
            }
        }
    }

    private static String valuesRow(ObjectNode validation, String fallback) {
        return (validation.has("values")
                        ? validation.path("values").valueStream().map(JsonNode::asString)
                        : Stream.of(fallback))
                .map(each -> "dyn(" + each.replace("$repository", REPOSITORY_EXPRESSION) + ")")
                .collect(Collectors.joining(", ", "[", "]"));
    }

    /** Moves the expanded {@code values} of the validations into an annotation, which makes the policy valid. */
    static void moveValuesToAnnotation(ObjectNode policy) {
        List<String> expressions = new ArrayList<>();
        policy.at("/spec/validations")
                .forEach(each -> expressions.add(
                        removeField((ObjectNode) each, "values", "").replace('\n', ' ')));
        Meta.of(policy).annotation(PolicyObjects.OFFENDING_VALUES_ANNOTATION, String.join("\n", expressions));
    }

    private static String removeField(ObjectNode validation, String field, String fallback) {
        JsonNode value = validation.remove(field);
        return value == null ? fallback : value.asString("");
    }
}
