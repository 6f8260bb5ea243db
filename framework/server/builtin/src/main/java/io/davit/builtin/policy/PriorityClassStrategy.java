package io.davit.builtin.policy;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** Validation for PriorityClasses. The value is immutable, and the highest values are reserved for the system. */
final class PriorityClassStrategy extends KindStrategy {

    private static final long MAX_USER_PRIORITY = 1_000_000_000;
    private static final String SYSTEM_NAME_PREFIX = "system-";
    private static final Map<String, Long> SYSTEM_PRIORITIES_BY_NAME = Map.of(
            "system-cluster-critical", 2 * MAX_USER_PRIORITY, "system-node-critical", 2 * MAX_USER_PRIORITY + 1000);

    PriorityClassStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        Defaulting.defaultStringIfAbsent(object, "preemptionPolicy", "PreemptLowerPriority");
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        Meta.of(object).generation(1);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field priority = Field.of(object);
        long value = priority.get("value").longValue();
        String name = Meta.of(object).name();
        if (name.startsWith(SYSTEM_NAME_PREFIX)) {
            String problem = findSystemClassError(
                    name, value, priority.get("globalDefault").isTrue());
            if (!problem.isEmpty()) {
                errors.forbidden(
                        FieldPath.of("metadata", "name"),
                        "priority class names with 'system-' prefix are reserved for system use only. error: "
                                + problem);
            }
        } else if (value > MAX_USER_PRIORITY) {
            errors.forbidden(
                    FieldPath.of("value"), "maximum allowed value of a user defined priority is " + MAX_USER_PRIORITY);
        }
        Field policy = priority.get("preemptionPolicy");
        if (policy.isPresent() && FieldValidator.reportingTo(errors).requireNonEmpty(policy)) {
            FieldValidator.reportingTo(errors).validateOneOf(policy, "PreemptLowerPriority", "Never");
        }
    }

    private static String findSystemClassError(String name, long value, boolean globalDefault) {
        Long expected = SYSTEM_PRIORITIES_BY_NAME.get(name);
        if (expected == null) {
            return name + " is not a known system priority class";
        }
        if (value != expected) {
            return "value of " + name + " PriorityClass must be " + expected;
        }
        return globalDefault ? "globalDefault of " + name + " PriorityClass must be false" : "";
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field now = Field.of(object);
        Field before = Field.of(old);
        if (now.get("value").longValue() != before.get("value").longValue()) {
            errors.forbidden(FieldPath.of("value"), "may not be changed in an update.");
        }
        FieldValidator.reportingTo(errors)
                .validateImmutable(now.get("preemptionPolicy"), before.get("preemptionPolicy"));
    }
}
