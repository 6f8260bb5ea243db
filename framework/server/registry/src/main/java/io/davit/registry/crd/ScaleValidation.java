package io.davit.registry.crd;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.registry.resource.ScalePaths;
import io.davit.schema.GoNumber;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates the fields of the scale subresource: replicas must be non-negative integers, and the selector a string. */
final class ScaleValidation {

    private final @Nullable ScalePaths paths;

    ScaleValidation(@Nullable ScalePaths paths) {
        this.paths = paths;
    }

    void validate(ObjectNode object, FieldErrors errors) {
        if (paths != null) {
            validateReplicas(object, paths.specReplicas(), errors);
            validateStatus(object, errors);
        }
    }

    void validateStatus(ObjectNode object, FieldErrors errors) {
        if (paths == null) {
            return;
        }
        validateReplicas(object, paths.statusReplicas(), errors);
        if (!paths.selector().isEmpty()) {
            JsonNode selector = find(object, paths.selector(), "", errors);
            if (selector != null && !selector.isString()) {
                errors.invalid(
                        toFieldPath(paths.selector()), "", wrongTypeMessage(paths.selector(), selector, "string"));
            }
        }
    }

    private static void validateReplicas(ObjectNode object, List<String> path, FieldErrors errors) {
        JsonNode replicas = find(object, path, 0, errors);
        if (replicas == null) {
            return;
        }
        if (!replicas.isIntegralNumber() || !replicas.canConvertToLong()) {
            errors.invalid(toFieldPath(path), 0, wrongTypeMessage(path, replicas, "int64"));
        } else if (replicas.longValue() < 0) {
            errors.invalid(toFieldPath(path), replicas, "should be a non-negative integer");
        } else if (replicas.longValue() > Integer.MAX_VALUE) {
            errors.invalid(toFieldPath(path), replicas, "should be less than or equal to " + Integer.MAX_VALUE);
        }
    }

    private static @Nullable JsonNode find(ObjectNode object, List<String> path, Object empty, FieldErrors errors) {
        JsonNode node = object;
        for (int i = 0; i < path.size(); i++) {
            if (!(node instanceof ObjectNode map)) {
                errors.invalid(
                        toFieldPath(path),
                        empty,
                        wrongTypeMessage(path.subList(0, i + 1), node, "map[string]interface{}"));
                return null;
            }
            JsonNode next = map.get(path.get(i));
            if (next == null || (next.isNull() && i < path.size() - 1)) {
                return null;
            }
            node = next;
        }
        return node;
    }

    private static FieldPath toFieldPath(List<String> path) {
        return FieldPath.of("." + String.join(".", path));
    }

    /** Returns upstream's error message. */
    private static String wrongTypeMessage(List<String> path, JsonNode value, String expected) {
        return "." + String.join(".", path) + " accessor error: " + formatGoValue(value) + " is of the type "
                + GoType.nameOf(value) + ", expected " + expected;
    }

    /** A value as Go prints it. */
    private static String formatGoValue(JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT ->
                value.propertyStream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(member -> member.getKey() + ":" + formatGoValue(member.getValue()))
                        .collect(Collectors.joining(" ", "map[", "]"));
            case ARRAY ->
                value.valueStream().map(ScaleValidation::formatGoValue).collect(Collectors.joining(" ", "[", "]"));
            case STRING -> value.stringValue();
            case NUMBER -> GoNumber.text(value);
            case NULL -> "<nil>";
            default -> Json.text(value);
        };
    }
}
