package io.davit.builtin.workloads;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import java.util.List;

/** Validates the replica counts in a status: none may be negative or exceed the total. */
final class ReplicaCounts {

    private static final String EXCEEDS_REPLICAS = "cannot be greater than status.replicas";

    private ReplicaCounts() {}

    static void validateNotNegative(Field status, List<String> fields, FieldValidator fieldValidator) {
        fields.forEach(field -> fieldValidator.validateNonNegative(status.get(field)));
    }

    static void validateAtMostReplicas(Field status, List<String> fields, FieldValidator fieldValidator) {
        for (String field : fields) {
            if (status.get(field).number() > status.get("replicas").number()) {
                fieldValidator
                        .errors()
                        .invalid(status.get(field).path(), status.get(field).number(), EXCEEDS_REPLICAS);
            }
        }
    }

    static void validateAvailableAtMost(Field status, String more, String displayName, FieldValidator fieldValidator) {
        Field available = status.get("availableReplicas");
        if (available.number() > status.get(more).number()) {
            fieldValidator
                    .errors()
                    .invalid(available.path(), available.number(), "cannot be greater than " + displayName);
        }
    }

    /** Rejects a decrease of {@code collisionCount}. */
    static void validateCollisions(Field status, Field old, FieldValidator fieldValidator) {
        Field count = status.get("collisionCount");
        Field before = old.get("collisionCount");
        boolean less = before.isPresent() && (count.isAbsent() || count.number() < before.number());
        if (less) {
            fieldValidator.errors().invalid(count.path(), count.number(), "cannot be decremented");
        }
    }
}
