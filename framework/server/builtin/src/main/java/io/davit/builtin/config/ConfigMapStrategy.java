package io.davit.builtin.config;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.name.Names;
import tools.jackson.databind.node.ObjectNode;

/** Validation for ConfigMaps. */
final class ConfigMapStrategy extends KindStrategy {

    ConfigMapStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field data = Field.of(object).get("data");
        Field binary = Field.of(object).get("binaryData");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        DataRules.validateKeys(data, fieldValidator);
        for (Field.Entry entry : data.entries()) {
            if (binary.value().has(entry.key())) {
                errors.invalid(entry.value().path(), entry.key(), "duplicate of key present in binaryData");
            }
        }
        DataRules.validateKeys(binary, fieldValidator);
        if (DataRules.totalUtf8Bytes(data) + DataRules.totalDecodedBytes(binary) > DataRules.MAX_DATA_BYTES) {
            errors.tooLong(FieldPath.root().key(""), DataRules.MAX_DATA_BYTES);
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        ImmutableData.validateUpdate(object, old, FieldValidator.reportingTo(errors), "data", "binaryData");
        validate(object, errors);
    }
}
