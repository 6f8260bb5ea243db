package io.davit.builtin.storage;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import tools.jackson.databind.node.ObjectNode;

/** Validation for CSIStorageCapacities, whose storage class and topology are immutable. */
final class CsiStorageCapacityStrategy extends KindStrategy {

    CsiStorageCapacityStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field capacity = Field.of(object);
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        fieldValidator.validateLabelSelector(capacity.get("nodeTopology"));
        fieldValidator.validateString(capacity.get("storageClassName"), Names::dns1123Subdomain);
        fieldValidator.validateNonNegativeQuantity(capacity.get("capacity"));
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        validate(object, errors);
        fieldValidator.validateImmutable(
                Field.of(object).get("nodeTopology"), Field.of(old).get("nodeTopology"));
        fieldValidator.validateImmutable(
                Field.of(object).get("storageClassName"), Field.of(old).get("storageClassName"));
    }
}
