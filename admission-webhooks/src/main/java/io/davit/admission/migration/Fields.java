package io.davit.admission.migration;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** Reads the fields of another engine's policy, and throws {@link NotConvertibleException} for unexpected ones. */
final class Fields {

    private Fields() {}

    /** Rejects every other field that has a value, because ignoring it could change the policy's meaning. */
    static void rejectUnknownFields(JsonNode node, String path, String... fields) {
        if (!node.isObject() && !node.isMissingNode() && !node.isNull()) {
            throw new NotConvertibleException(path + " must be an object");
        }
        node.forEachEntry((field, value) -> {
            if (isSet(value) && !List.of(fields).contains(field)) {
                throw new NotConvertibleException((path.isEmpty() ? "" : path + ".") + field + " is not supported");
            }
        });
    }

    static boolean isSet(JsonNode value) {
        return !value.isMissingNode() && !value.isNull() && !(value.isContainer() && value.isEmpty());
    }

    /** Returns the elements of an optional list. */
    static List<JsonNode> list(JsonNode parent, String field) {
        JsonNode value = parent.path(field);
        if (isSet(value) && !value.isArray()) {
            throw new NotConvertibleException(field + " must be a list");
        }
        return value.valueStream().toList();
    }

    static List<String> strings(JsonNode parent, String field) {
        return list(parent, field).stream().map(each -> each.asString("")).toList();
    }

    /** Returns the only one of several alternative fields that is present. */
    static String requireOneOf(JsonNode parent, List<String> fields) {
        List<String> existing = fields.stream().filter(parent::hasNonNull).toList();
        if (existing.size() != 1) {
            throw new NotConvertibleException("it must have exactly one of " + String.join(", ", fields));
        }
        return existing.getFirst();
    }
}
