package io.davit.builtin.limits;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.meta.Meta;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for LimitRanges, which constrain the resources of containers, pods and PVCs. */
final class LimitRangeStrategy extends KindStrategy {

    LimitRangeStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ObjectNode spec = Defaulting.ensureObject(object, "spec");
        for (ObjectNode limit : Defaulting.objectsInList(spec, "limits")) {
            if (Field.of(limit).get("type").textEquals("Container")) {
                copyMissingQuantities(limit, "max", "default");
                copyMissingQuantities(limit, "default", "defaultRequest");
                copyMissingQuantities(limit, "min", "defaultRequest");
                // An empty map is equivalent to an absent one here, because defaulting always creates the map.
                limit.removeIf(amounts ->
                        amounts.isObject() && amounts.isEmpty() && isDefaultOrDefaultRequest(limit, amounts));
            }
        }
    }

    private static boolean isDefaultOrDefaultRequest(ObjectNode limit, JsonNode amounts) {
        return limit.get("default") == amounts || limit.get("defaultRequest") == amounts;
    }

    /** Generates a name for a LimitRange that has none. */
    @Override
    protected void beforeCreate(ObjectNode object) {
        if (Meta.of(object).name().isEmpty()) {
            Meta.of(object).name(UUID.randomUUID().toString());
        }
    }

    /** Copies the quantities that {@code to} does not have yet. */
    private static void copyMissingQuantities(ObjectNode limit, String from, String to) {
        if (limit.get(from) instanceof ObjectNode amounts && !amounts.isEmpty()) {
            ObjectNode target = Defaulting.ensureObject(limit, to);
            amounts.properties().forEach(amount -> {
                if (!target.has(amount.getKey())) {
                    target.set(amount.getKey(), amount.getValue());
                }
            });
        }
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Set<String> types = new HashSet<>();
        for (Field limit : Field.of(object).get("spec", "limits").items()) {
            Field type = limit.get("type");
            validateType(type, fieldValidator);
            if (!types.add(type.text())) {
                errors.duplicate(type.path(), type.text());
            }
            new LimitRangeItemRules(limit, fieldValidator).validate();
        }
    }

    private static void validateType(Field type, FieldValidator fieldValidator) {
        boolean standard = List.of("Pod", "Container", "PersistentVolumeClaim").contains(type.text());
        if (fieldValidator.validateString(type, Labels::key) && !type.text().contains("/") && !standard) {
            fieldValidator.reportInvalidString(type, "must be a standard limit type or fully qualified");
        }
    }
}
