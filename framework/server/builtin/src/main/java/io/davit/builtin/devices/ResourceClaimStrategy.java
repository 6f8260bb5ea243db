package io.davit.builtin.devices;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for ResourceClaims, whose spec is immutable. */
final class ResourceClaimStrategy extends KindStrategy {

    ResourceClaimStrategy() {
        super(Names::dns1123Subdomain, Trait.STATUS);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ResourceClaimDefaults.apply(Defaulting.ensureObject(object, "spec"));
        ResourceClaimDefaults.applyToStatus(object);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        ResourceClaimRules.validateSpec(Field.of(object).get("spec"), FieldValidator.reportingTo(errors));
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field now = Field.of(object).get("spec");
        if (!now.semanticallyEquals(Field.of(old).get("spec"))) {
            errors.invalid(now.path(), GoStructFormat.format("ResourceClaimSpec", now.value()), "field is immutable");
        }
    }

    /** Deallocating a device removes its status, which only its driver would otherwise remove. */
    @Override
    protected void beforeStatusUpdate(ObjectNode object, ObjectNode old) {
        Set<List<String>> deallocated = ResourceClaimStatusRules.allocatedDeviceIds(Field.of(old));
        deallocated.removeAll(ResourceClaimStatusRules.allocatedDeviceIds(Field.of(object)));
        if (object.at("/status/devices") instanceof ArrayNode devices) {
            devices.removeIf(device -> deallocated.contains(ResourceClaimStatusRules.deviceId(Field.of(device))));
        }
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        // Earlier releases stored allocations without defaults.
        ObjectNode stored = old.deepCopy();
        ResourceClaimDefaults.applyToStatus(stored);
        new ResourceClaimStatusRules(Field.of(object), Field.of(stored), FieldValidator.reportingTo(errors)).validate();
    }
}
