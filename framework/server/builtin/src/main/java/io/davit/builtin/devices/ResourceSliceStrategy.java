package io.davit.builtin.devices;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Validation for ResourceSlices, whose driver, pool name and node are immutable. */
final class ResourceSliceStrategy extends KindStrategy {

    private static final List<String> LIST_ATTRIBUTE_FIELDS = List.of("ints", "bools", "strings", "versions");

    private final Clock clock;

    ResourceSliceStrategy(Clock clock) {
        super(Names::dns1123Subdomain, Trait.GENERATION);
        this.clock = clock;
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ObjectNode spec = Defaulting.ensureObject(object, "spec");
        for (ObjectNode device : Defaulting.objectsInList(spec, "devices")) {
            for (ObjectNode taint : Defaulting.objectsInList(device, "taints")) {
                if (Field.of(taint).get("effect").isZeroValue()) {
                    taint.remove("effect");
                }
                Defaulting.defaultStringIfAbsent(
                        taint,
                        "timeAdded",
                        clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
            }
        }
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        dropDisabledFields(object);
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        dropDisabledFields(object);
        // An empty map is not stored, so it must not advance the generation.
        for (ObjectNode device : Defaulting.objectsInList(object.get("spec"), "devices")) {
            if (device.path("capacity").isEmpty()) {
                device.remove("capacity");
            }
        }
    }

    /** Drops the fields of disabled features: list-valued attributes, and devices that map to node resources. */
    private static void dropDisabledFields(ObjectNode object) {
        for (ObjectNode device : Defaulting.objectsInList(Defaulting.objectOrNull(object, "spec"), "devices")) {
            device.remove("nodeAllocatableResourceMappings");
            if (device.get("attributes") instanceof ObjectNode attributes) {
                attributes.values().forEach(attribute -> {
                    if (attribute instanceof ObjectNode values) {
                        values.remove(LIST_ATTRIBUTE_FIELDS);
                    }
                });
            }
        }
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        new ResourceSliceRules(Field.of(object).get("spec"), null, FieldValidator.reportingTo(errors)).validate();
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        new ResourceSliceRules(
                        Field.of(object).get("spec"), Field.of(old).get("spec"), FieldValidator.reportingTo(errors))
                .validate();
    }
}
