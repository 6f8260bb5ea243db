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
        FieldValidator fieldValidator = FieldValidator.into(errors);
        fieldValidator.labelSelector(capacity.get("nodeTopology"));
        fieldValidator.text(capacity.get("storageClassName"), Names::dns1123Subdomain);
        fieldValidator.notNegativeQuantity(capacity.get("capacity"));
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.into(errors);
        validate(object, errors);
        fieldValidator.immutable(
                Field.of(object).get("nodeTopology"), Field.of(old).get("nodeTopology"));
        fieldValidator.immutable(
                Field.of(object).get("storageClassName"), Field.of(old).get("storageClassName"));
    }
}
