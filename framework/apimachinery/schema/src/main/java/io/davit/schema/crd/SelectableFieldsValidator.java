package io.davit.schema.crd;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Validates the {@code selectableFields} of a CRD. */
final class SelectableFieldsValidator {

    private static final int MAX_SELECTABLE_FIELDS = 8;
    private static final Set<String> SELECTABLE_TYPES = Set.of("string", "boolean", "integer");

    private SelectableFieldsValidator() {}

    static void validate(FieldPath path, JsonNode fields, JsonNode schema, FieldErrors errors) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < fields.size(); i++) {
            FieldPath fieldPath = path.index(i).child("jsonPath");
            String jsonPath = fields.path(i).path("jsonPath").asString("");
            if (jsonPath.isEmpty()) {
                errors.required(fieldPath, "");
                continue;
            }
            switch (SchemaPath.find(jsonPath, schema, false)) {
                case SchemaPath.Missing missing ->
                    errors.invalid(fieldPath, jsonPath, "is an invalid path: " + missing.why());
                case SchemaPath.Found found -> {
                    if (found.path().startsWith("metadata.") || found.path().equals("metadata")) {
                        errors.invalid(fieldPath, jsonPath, "must not point to fields in metadata");
                    }
                    if (!SELECTABLE_TYPES.contains(found.schema().path("type").asString(""))) {
                        errors.invalid(
                                fieldPath,
                                jsonPath,
                                "must point to a field of type string, boolean or integer. Enum string fields and strings with"
                                        + " formats are allowed.");
                    }
                    if (!seen.add(found.path())) {
                        errors.duplicate(fieldPath, jsonPath);
                    }
                }
            }
        }
        if (seen.size() > MAX_SELECTABLE_FIELDS) {
            errors.tooMany(path, seen.size(), MAX_SELECTABLE_FIELDS);
        }
    }
}
