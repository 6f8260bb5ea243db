package io.davit.builtin.storage;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Validation for VolumeAttributesClasses, whose driver name and parameters are immutable. */
final class VolumeAttributesClassStrategy extends KindStrategy {

    VolumeAttributesClassStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field parameters = Field.of(object).get("parameters");
        StorageRules.validateProvisioner(Field.of(object).get("driverName"), fieldValidator);
        if (parameters.size() == 0) {
            fieldValidator.required(parameters, "must contain at least one key/value pair");
        }
        StorageRules.validateParameters(parameters, fieldValidator);
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, errors);
        for (String field : List.of("driverName", "parameters")) {
            Field now = Field.of(object).get(field);
            if (!now.semanticallyEquals(Field.of(old).get(field))) {
                errors.forbidden(now.path(), "updates to " + field + " are forbidden.");
            }
        }
    }
}
