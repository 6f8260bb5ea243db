package io.davit.builtin.config;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import tools.jackson.databind.node.ObjectNode;

/** Enforces {@code immutable} on ConfigMaps and Secrets: neither the data nor the flag may change. */
final class ImmutableData {

    private static final String IMMUTABLE_MESSAGE = "field is immutable when `immutable` is set";

    private ImmutableData() {}

    /** Rejects changes to an object that is marked {@code immutable}. */
    static void validateUpdate(ObjectNode object, ObjectNode old, FieldValidator fieldValidator, String... fields) {
        if (!Field.of(old).get("immutable").isTrue()) {
            return;
        }
        Field now = Field.of(object);
        if (!now.get("immutable").isTrue()) {
            fieldValidator.forbidden(now.get("immutable"), IMMUTABLE_MESSAGE);
        }
        for (String field : fields) {
            if (!hasSameContent(now.get(field), Field.of(old).get(field))) {
                fieldValidator.forbidden(now.get(field), IMMUTABLE_MESSAGE);
            }
        }
    }

    private static boolean hasSameContent(Field updated, Field before) {
        return (updated.size() == 0 && before.size() == 0) || updated.semanticallyEquals(before);
    }
}
