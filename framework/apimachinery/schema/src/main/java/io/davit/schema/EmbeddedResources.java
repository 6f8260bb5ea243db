package io.davit.schema;

import io.davit.model.GroupVersion;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Checks and cleans objects inside an object, which a schema marks with {@code x-kubernetes-embedded-resource}. */
final class EmbeddedResources {

    private final List<String> droppedPaths = new ArrayList<>();

    /** Coerces the metadata of embedded objects. Wrong types are a bad request. */
    void coerce(ObjectNode object, Schema schema) {
        try {
            visitChildren(object, schema, FieldPath.root(), this::coerce);
        } catch (MalformedValueException e) {
            throw ApiException.badRequest(e.path + ": Invalid value: " + Json.text(e.value) + ": " + e.reason);
        }
    }

    /**
     * Like {@link #coerce(ObjectNode, Schema)}, for a default value, which is not modified. {@code root} is true if the
     * default is itself a resource.
     */
    static void coerceDefault(FieldPath path, JsonNode value, Schema schema, boolean root, FieldErrors errors) {
        EmbeddedResources coercer = new EmbeddedResources();
        JsonNode copy = value.deepCopy();
        try {
            if (root && copy instanceof ObjectNode object && !schema.embeddedResource()) {
                coercer.coerce(path, object);
            }
            walk(copy, schema, path, coercer::coerce);
        } catch (MalformedValueException e) {
            errors.invalid(e.path, e.value, e.reason);
        }
    }

    /** Returns the unknown metadata fields that {@link #coerce(ObjectNode, Schema)} dropped. */
    List<String> droppedPaths() {
        return droppedPaths;
    }

    static void validate(FieldPath path, JsonNode value, Schema schema, FieldErrors errors) {
        walk(value, schema, path, (at, embedded) -> validateResource(at, embedded, errors));
    }

    private static void walk(
            JsonNode value, @Nullable Schema schema, FieldPath path, BiConsumer<FieldPath, ObjectNode> visitor) {
        if (schema == null) {
            return;
        }
        if (schema.embeddedResource() && value instanceof ObjectNode embedded) {
            visitor.accept(path, embedded);
        }
        visitChildren(value, schema, path, visitor);
    }

    private static void visitChildren(
            JsonNode value, Schema schema, FieldPath path, BiConsumer<FieldPath, ObjectNode> visitor) {
        if (value instanceof ObjectNode map) {
            for (Map.Entry<String, JsonNode> member : map.properties()) {
                String name = member.getKey();
                Schema property = schema.property(name);
                walk(
                        member.getValue(),
                        property == null ? schema.additionalProperties() : property,
                        property == null ? path.key(name) : path.child(name),
                        visitor);
            }
        } else if (value instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                walk(list.get(i), schema.items(), path.index(i), visitor);
            }
        }
    }

    private void coerce(FieldPath path, ObjectNode embedded) {
        requireString(path, embedded, "apiVersion");
        requireString(path, embedded, "kind");
        JsonNode metadata = embedded.get("metadata");
        if (metadata == null) {
            return;
        }
        if (metadata.isNull()) {
            embedded.set("metadata", Json.object());
            return;
        }
        if (!(metadata instanceof ObjectNode map)) {
            throw new MalformedValueException(
                    path.child("metadata"),
                    metadata,
                    "json: cannot unmarshal " + EmbeddedObjectMeta.typeName(metadata)
                            + " into Go value of type v1.ObjectMeta");
        }
        JsonNode sorted = Json.sorted(metadata);
        EmbeddedObjectMeta.coerce(map, droppedPaths, path.child("metadata").toString(), problem -> {
            throw new MalformedValueException(path.child("metadata"), sorted, problem);
        });
    }

    private static void requireString(FieldPath path, ObjectNode embedded, String field) {
        JsonNode value = embedded.get(field);
        if (value != null && !value.isString()) {
            throw new MalformedValueException(path.child(field), value, "must be a string");
        }
    }

    /** Thrown for a value of the wrong type. */
    private static final class MalformedValueException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final transient FieldPath path;
        private final transient JsonNode value;
        private final String reason;

        MalformedValueException(FieldPath path, JsonNode value, String reason) {
            super(reason, null, false, false);
            this.path = path;
            this.value = value;
            this.reason = reason;
        }
    }

    static void validateResource(FieldPath path, ObjectNode embedded, FieldErrors errors) {
        JsonNode apiVersion = embedded.get("apiVersion");
        JsonNode kind = embedded.get("kind");
        if (apiVersion == null) {
            errors.required(path.child("apiVersion"), "");
        }
        if (kind == null) {
            errors.required(path.child("kind"), "");
        }
        if (apiVersion != null) {
            validateApiVersion(path.child("apiVersion"), apiVersion, errors);
        }
        if (kind != null) {
            validateKind(path.child("kind"), kind, errors);
        }
        if (embedded.get("metadata") instanceof ObjectNode metadata) {
            EmbeddedObjectMeta.validate(path.child("metadata"), metadata, errors);
        }
    }

    private static void validateApiVersion(FieldPath path, JsonNode value, FieldErrors errors) {
        if (!validateString(path, value, errors)) {
            return;
        }
        try {
            GroupVersion.parse(value.asString());
        } catch (IllegalArgumentException e) {
            errors.invalid(path, value, e.getMessage() == null ? "" : e.getMessage());
        }
    }

    private static void validateKind(FieldPath path, JsonNode value, FieldErrors errors) {
        if (!validateString(path, value, errors)) {
            return;
        }
        List<String> problems = Names.dns1035Label(value.asString().toLowerCase(Locale.ROOT));
        if (!problems.isEmpty()) {
            errors.invalid(
                    path, value, "may have mixed case, but should otherwise match: " + String.join(",", problems));
        }
    }

    private static boolean validateString(FieldPath path, JsonNode value, FieldErrors errors) {
        if (!value.isString()) {
            errors.invalid(path, value, "must be a string");
            return false;
        }
        if (value.asString().isEmpty()) {
            errors.invalid(path, value, "must not be empty");
            return false;
        }
        return true;
    }
}
