package io.davit.builtin.storage;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validation for CSINodes. Drivers can be added and removed, but only {@code allocatable} can change in an existing
 * entry.
 */
final class CsiNodeStrategy extends KindStrategy {

    private static final int MAX_NODE_ID_LENGTH = 192;

    CsiNodeStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Set<String> names = new HashSet<>();
        for (Field driver : Field.of(object).get("spec", "drivers").items()) {
            StorageRules.validateDriverName(driver.get("name"), fieldValidator);
            Field nodeId = driver.get("nodeID");
            if (fieldValidator.requireNonEmpty(nodeId) && nodeId.text().length() > MAX_NODE_ID_LENGTH) {
                fieldValidator.invalid(nodeId, "must be " + MAX_NODE_ID_LENGTH + " characters or less");
            }
            fieldValidator.validateNonNegative(driver.get("allocatable", "count"));
            if (!names.add(driver.get("name").text())) {
                errors.duplicate(driver.get("name").path(), driver.get("name").text());
            }
            validateTopologyKeys(driver, fieldValidator);
        }
    }

    private static void validateTopologyKeys(Field driver, FieldValidator fieldValidator) {
        Set<String> seen = new HashSet<>();
        for (String key : driver.get("topologyKeys").strings()) {
            if (key.isEmpty()) {
                fieldValidator.required(driver);
            }
            if (!seen.add(key)) {
                fieldValidator.errors().duplicate(driver.path(), key);
            }
            Labels.key(key).forEach(problem -> fieldValidator.errors().invalid(driver.path(), key, problem));
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, errors);
        Field drivers = Field.of(object).get("spec", "drivers");
        for (Field before : Field.of(old).get("spec", "drivers").items()) {
            for (Field now : drivers.items()) {
                boolean same = now.get("name").text().equals(before.get("name").text());
                boolean retained = List.of("nodeID", "topologyKeys").stream()
                        .allMatch(field -> now.get(field).semanticallyEquals(before.get(field)));
                if (same && !retained) {
                    errors.invalid(
                            drivers.path(), GoStructFormat.format("CSINodeDriver", now.value()), "field is immutable");
                }
            }
        }
    }
}
