package io.davit.schema.crd;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Validates the paths of the scale subresource and of printer columns. */
final class SubresourceValidator {

    private static final List<String> COLUMN_TYPES = List.of("boolean", "date", "integer", "number", "string");
    private static final List<String> COLUMN_FORMATS =
            List.of("byte", "date", "date-time", "double", "float", "int32", "int64", "password");

    private SubresourceValidator() {}

    static void validate(FieldPath path, @Nullable JsonNode subresources, FieldErrors errors) {
        JsonNode scale = subresources == null ? null : subresources.get("scale");
        if (scale == null || !scale.isObject()) {
            return;
        }
        validateReplicasPath(path.child("scale.specReplicasPath"), scale.path("specReplicasPath"), ".spec", errors);
        validateReplicasPath(
                path.child("scale.statusReplicasPath"), scale.path("statusReplicasPath"), ".status", errors);
        String selector = scale.path("labelSelectorPath").asString("");
        FieldPath at = path.child("scale.labelSelectorPath");
        if (!selector.isEmpty()
                && validateSimpleJsonPath(at, selector, errors)
                && !selector.startsWith(".spec.")
                && !selector.startsWith(".status.")) {
            errors.invalid(at, selector, "should be a json path under either .spec or .status");
        }
    }

    static void validatePrinterColumns(FieldPath path, @Nullable JsonNode columns, FieldErrors errors) {
        if (columns == null) {
            return;
        }
        for (int i = 0; i < columns.size(); i++) {
            validatePrinterColumn(path.index(i), columns.path(i), errors);
        }
    }

    private static void validatePrinterColumn(FieldPath path, JsonNode column, FieldErrors errors) {
        if (column.path("name").asString("").isEmpty()) {
            errors.required(path.child("name"), "");
        }
        String type = column.path("type").asString("");
        String types = "must be one of " + String.join(",", COLUMN_TYPES);
        if (type.isEmpty()) {
            errors.required(path.child("type"), types);
        } else if (!COLUMN_TYPES.contains(type)) {
            errors.invalid(path.child("type"), type, types);
        }
        String format = column.path("format").asString("");
        if (!format.isEmpty() && !COLUMN_FORMATS.contains(format)) {
            errors.invalid(path.child("format"), format, "must be one of " + String.join(",", COLUMN_FORMATS));
        }
        String jsonPath = column.path("jsonPath").asString("");
        if (jsonPath.isEmpty()) {
            errors.required(path.child("JSONPath"), "");
        } else {
            validateSimpleJsonPath(path.child("JSONPath"), jsonPath, errors);
        }
    }

    private static void validateReplicasPath(
            FieldPath path, JsonNode value, String requiredPrefix, FieldErrors errors) {
        String jsonPath = value.asString("");
        if (jsonPath.isEmpty()) {
            errors.required(path, "");
        } else if (validateSimpleJsonPath(path, jsonPath, errors) && !jsonPath.startsWith(requiredPrefix + ".")) {
            errors.invalid(path, jsonPath, "should be a json path under " + requiredPrefix);
        }
    }

    private static boolean validateSimpleJsonPath(FieldPath path, String jsonPath, FieldErrors errors) {
        if (jsonPath.startsWith(".")) {
            return true;
        }
        errors.invalid(path, jsonPath, "must be a simple json path starting with .");
        return false;
    }
}
