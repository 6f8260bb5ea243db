package io.davit.builtin.workloads;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import java.util.List;

/** Validates the replica counts in a status: none may be negative or exceed the total. */
final class ReplicaCounts {

    private static final String EXCEEDS_REPLICAS_MESSAGE = "cannot be greater than status.replicas";

    private ReplicaCounts() {}

    static void validateNotNegative(Field status, List<String> fields, FieldValidator fieldValidator) {
        fields.forEach(field -> fieldValidator.validateNonNegative(status.get(field)));
    }

    static void validateAtMostReplicas(Field status, List<String> fields, FieldValidator fieldValidator) {
        for (String field : fields) {
            if (status.get(field).longValue() > status.get("replicas").longValue()) {
                fieldValidator
                        .errors()
                        .invalid(status.get(field).path(), status.get(field).longValue(), EXCEEDS_REPLICAS_MESSAGE);
            }
        }
    }

    static void validateAvailableReplicasAtMost(
            Field status, String limitField, String displayName, FieldValidator fieldValidator) {
        Field available = status.get("availableReplicas");
        if (available.longValue() > status.get(limitField).longValue()) {
            fieldValidator
                    .errors()
                    .invalid(available.path(), available.longValue(), "cannot be greater than " + displayName);
        }
    }

    /** Rejects a decrease of {@code collisionCount}. */
    static void validateCollisionCount(Field status, Field old, FieldValidator fieldValidator) {
        Field count = status.get("collisionCount");
        Field before = old.get("collisionCount");
        boolean less = before.isPresent() && (count.isAbsent() || count.longValue() < before.longValue());
        if (less) {
            fieldValidator.errors().invalid(count.path(), count.longValue(), "cannot be decremented");
        }
    }
}
