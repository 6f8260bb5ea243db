package io.davit.schema;

import io.davit.model.error.Cause;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates custom resources against their schema and reports all errors: values, embedded resources, and duplicates in
 * sets and maps. CEL rules are evaluated elsewhere.
 *
 * <p>Updates are ratcheted: an invalid value that {@linkplain Correlation is unchanged} is not reported.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation">Validation</a>
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-ratcheting">Validation
 *     ratcheting</a>
 */
public final class Validator {

    private Validator() {}

    public static List<Cause> validate(JsonNode object, Schema schema) {
        FieldErrors errors = new FieldErrors();
        errors.addAll(ValueValidator.validate(FieldPath.root(), object, null, schema));
        EmbeddedResources.validate(FieldPath.root(), object, schema, errors);
        ListTypeValidator.validate(FieldPath.root(), object, schema, errors);
        return errors.causes();
    }

    public static List<Cause> validateUpdate(JsonNode object, JsonNode old, Schema schema) {
        return validateUpdate(object, old, Correlation.of(object, old, schema), schema);
    }

    /**
     * @param correlation the correlation of the new and old objects
     */
    public static List<Cause> validateUpdate(JsonNode object, JsonNode old, Correlation correlation, Schema schema) {
        FieldErrors errors = new FieldErrors();
        errors.addAll(ValueValidator.validate(FieldPath.root(), object, correlation, schema));
        EmbeddedResources.validate(FieldPath.root(), object, schema, errors);
        validateListTypes(object, old, schema, errors);
        return errors.causes();
    }

    /** Validates an update of the status subresource. */
    public static List<Cause> validateStatusUpdate(
            JsonNode object, JsonNode old, Correlation correlation, Schema schema) {
        FieldErrors errors = new FieldErrors();
        JsonNode status = object.get("status");
        Schema statusSchema = schema.property("status");
        if (status != null && statusSchema != null) {
            errors.addAll(
                    ValueValidator.validate(FieldPath.of("status"), status, correlation.key("status"), statusSchema));
        }
        validateListTypes(object, old, schema, errors);
        return errors.causes();
    }

    private static void validateListTypes(JsonNode object, JsonNode old, Schema schema, FieldErrors errors) {
        FieldErrors before = new FieldErrors();
        ListTypeValidator.validate(FieldPath.root(), old, schema, before);
        if (before.isEmpty()) {
            ListTypeValidator.validate(FieldPath.root(), object, schema, errors);
        }
    }

    /**
     * Validates a default for unknown fields and invalid values. {@code root} is true for the default of the entire
     * object.
     */
    public static List<Cause> validateDefault(FieldPath path, JsonNode value, Schema schema, boolean root) {
        FieldErrors errors = new FieldErrors();
        JsonNode pruned = value.deepCopy();
        Pruner.pruneValue(pruned, schema);
        if (!Json.same(pruned, value)) {
            errors.invalid(path, Json.sorted(value), "must not have unknown fields");
        }
        FieldErrors embedded = new FieldErrors();
        EmbeddedResources.coerceDefault(path, value, schema, root, embedded);
        if (embedded.isEmpty()) {
            if (root && value instanceof ObjectNode object) {
                EmbeddedResources.validateResource(path, object, embedded);
            }
            EmbeddedResources.validate(path, value, schema, embedded);
        }
        errors.addAll(embedded.isEmpty() ? ValueValidator.validateDefault(path, value, schema) : embedded.causes());
        return errors.causes();
    }
}
