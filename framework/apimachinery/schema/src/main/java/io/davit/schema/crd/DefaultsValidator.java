package io.davit.schema.crd;

import io.davit.model.error.Cause;
import io.davit.model.error.FieldPath;
import io.davit.schema.Schema;
import io.davit.schema.Validator;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates the defaults in a schema. They must be valid as written, because they are not defaulted themselves. */
final class DefaultsValidator {

    private DefaultsValidator() {}

    static List<Cause> validate(FieldPath path, ObjectNode schema, RuleChecker rules) {
        List<Cause> causes = new ArrayList<>();
        validate(path, schema, true, rules.defaults(), causes);
        return causes;
    }

    private static void validate(
            FieldPath path, ObjectNode schema, boolean root, RuleChecker.Defaults rules, List<Cause> causes) {
        JsonNode value = schema.path("default");
        if (!value.isMissingNode() && !value.isNull()) {
            FieldPath at = path.child("default");
            List<Cause> schemaErrors = Validator.validateDefault(at, value, Schema.read(schema), root);
            causes.addAll(schemaErrors.isEmpty() ? rules.check(at, value, schema, root) : schemaErrors);
        }
        if (schema.path("items") instanceof ObjectNode items) {
            validate(path.child("items"), items, false, rules, causes);
        }
        // as in Kubernetes, defaults under additionalProperties are not checked
        schema.path("properties").properties().forEach(property -> {
            if (property.getValue() instanceof ObjectNode propertySchema) {
                validate(path.child("properties").key(property.getKey()), propertySchema, false, rules, causes);
            }
        });
    }
}
