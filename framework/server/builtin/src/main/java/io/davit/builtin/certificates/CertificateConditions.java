package io.davit.builtin.certificates;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates the conditions of a CertificateSigningRequest. Approved and Denied can be set only once, and only through
 * {@code approval}.
 */
final class CertificateConditions {

    private static final List<String> APPROVAL_CONDITION_TYPES = List.of("Approved", "Denied");
    private static final List<String> IRREVOCABLE_CONDITION_TYPES = List.of("Approved", "Denied", "Failed");

    private CertificateConditions() {}

    /** Sets missing timestamps: to now where the status of a condition changed, else to the previous value. */
    static void setTimestamps(ObjectNode status, @Nullable ObjectNode old, String now) {
        for (ObjectNode condition : Defaulting.objectsInList(status, "conditions")) {
            Defaulting.defaultStringIfEmpty(condition, "lastUpdateTime", now);
            if (!condition.hasNonNull("lastTransitionTime")) {
                Field same =
                        findByType(
                                        Field.of(old, FieldPath.root()),
                                        Field.of(condition).get("type").text())
                                .stream()
                                .filter(before -> before.get("status")
                                        .semanticallyEquals(Field.of(condition).get("status")))
                                .filter(before ->
                                        !before.get("lastTransitionTime").isZeroValue())
                                .findFirst()
                                .orElse(null);
                condition.put(
                        "lastTransitionTime",
                        same == null ? now : same.get("lastTransitionTime").text());
            }
        }
    }

    /** Restores Approved and Denied, which the status subresource cannot change. */
    static void restoreApprovalConditions(ObjectNode status, @Nullable ObjectNode old) {
        ArrayNode next = Json.array();
        Set<String> written = new HashSet<>();
        for (ObjectNode condition : Defaulting.objectsInList(status, "conditions")) {
            String type = Field.of(condition).get("type").text();
            List<Field> before = findByType(Field.of(old, FieldPath.root()), type);
            boolean decided = APPROVAL_CONDITION_TYPES.contains(type) && !before.isEmpty() && written.add(type);
            next.add(decided ? before.getFirst().value().deepCopy() : condition);
        }
        if (!next.isEmpty()) {
            status.set("conditions", next);
        }
    }

    static void validateConditions(Field conditions, FieldValidator fieldValidator) {
        Set<String> seen = new HashSet<>();
        for (Field condition : conditions.items()) {
            Field type = condition.get("type");
            fieldValidator.requireNonEmpty(type);
            Field status = condition.get("status");
            if (status.isZeroValue()) {
                fieldValidator.required(status);
            } else if (IRREVOCABLE_CONDITION_TYPES.contains(type.text())) {
                fieldValidator.validateOneOf(status, "True");
            } else {
                fieldValidator.validateOneOf(status, "False", "True", "Unknown");
            }
            if (!seen.add(type.text())) {
                fieldValidator.errors().duplicate(type.path(), type.text());
            }
            if (APPROVAL_CONDITION_TYPES.contains(type.text()) && seen.containsAll(APPROVAL_CONDITION_TYPES)) {
                fieldValidator
                        .errors()
                        .invalid(
                                conditions.path(),
                                type.text(),
                                "Approved and Denied conditions are mutually exclusive");
            }
        }
    }

    /** Checks that Approved, Denied and Failed are never removed, and are added only where allowed. */
    static void validateConditionsUpdate(
            Field conditions, Field old, boolean isApproval, FieldValidator fieldValidator) {
        for (String type : IRREVOCABLE_CONDITION_TYPES) {
            int before = countOfType(old, type);
            int after = countOfType(conditions, type);
            String quoted = Json.quote(type);
            if (after < before) {
                fieldValidator.forbidden(conditions, "updates may not remove a condition of type " + quoted);
            } else if (after > before && !isApproval && APPROVAL_CONDITION_TYPES.contains(type)) {
                fieldValidator.forbidden(conditions, "updates may not add a condition of type " + quoted);
            }
        }
    }

    private static int countOfType(Field conditions, String type) {
        return (int) conditions.items().stream()
                .filter(each -> each.get("type").textEquals(type))
                .count();
    }

    private static List<Field> findByType(Field status, String type) {
        return status.get("conditions").items().stream()
                .filter(each -> each.get("type").textEquals(type))
                .toList();
    }
}
