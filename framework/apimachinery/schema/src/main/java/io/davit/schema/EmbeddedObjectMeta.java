package io.davit.schema;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Checks the metadata of an embedded object. */
final class EmbeddedObjectMeta {

    private static final int ANNOTATIONS_MAX_BYTES = 256 * 1024;

    private enum FieldType {
        STRING,
        NUMBER,
        BOOLEAN,
        STRING_LIST,
        STRING_MAP,
        OWNER_REFERENCES,
        MANAGED_FIELDS,
        ANY
    }

    private static final Map<String, FieldType> OWNER_REFERENCE_FIELDS = Map.of(
            "apiVersion", FieldType.STRING,
            "kind", FieldType.STRING,
            "name", FieldType.STRING,
            "uid", FieldType.STRING,
            "controller", FieldType.BOOLEAN,
            "blockOwnerDeletion", FieldType.BOOLEAN);

    private static final Map<String, FieldType> MANAGED_FIELDS_ENTRY_FIELDS = Map.of(
            "manager", FieldType.STRING,
            "operation", FieldType.STRING,
            "apiVersion", FieldType.STRING,
            "time", FieldType.STRING,
            "fieldsType", FieldType.STRING,
            "fieldsV1", FieldType.ANY,
            "subresource", FieldType.STRING);

    private static final Map<String, FieldType> OBJECT_META_FIELDS = Map.ofEntries(
            Map.entry("name", FieldType.STRING),
            Map.entry("generateName", FieldType.STRING),
            Map.entry("namespace", FieldType.STRING),
            Map.entry("selfLink", FieldType.STRING),
            Map.entry("uid", FieldType.STRING),
            Map.entry("resourceVersion", FieldType.STRING),
            Map.entry("generation", FieldType.NUMBER),
            Map.entry("creationTimestamp", FieldType.STRING),
            Map.entry("deletionTimestamp", FieldType.STRING),
            Map.entry("deletionGracePeriodSeconds", FieldType.NUMBER),
            Map.entry("labels", FieldType.STRING_MAP),
            Map.entry("annotations", FieldType.STRING_MAP),
            Map.entry("ownerReferences", FieldType.OWNER_REFERENCES),
            Map.entry("finalizers", FieldType.STRING_LIST),
            Map.entry("managedFields", FieldType.MANAGED_FIELDS));

    private EmbeddedObjectMeta() {}

    /** Drops unknown fields, nulls and empty values, and reports values of the wrong type. */
    static void coerce(ObjectNode metadata, List<String> droppedPaths, String path, Consumer<String> onTypeError) {
        coerceMap(metadata, OBJECT_META_FIELDS, "ObjectMeta", droppedPaths, path, onTypeError);
        metadata.removeIf(EmbeddedObjectMeta::isEmptyValue);
    }

    private static boolean isEmptyValue(JsonNode value) {
        return value.isString() ? value.stringValue().isEmpty() : value.isContainer() && value.isEmpty();
    }

    static void validate(FieldPath path, ObjectNode metadata, FieldErrors errors) {
        String generateName = metadata.path("generateName").asString("");
        if (!generateName.isEmpty()) {
            Names.pathSegmentPrefix(generateName)
                    .forEach(problem -> errors.invalid(path.child("generateName"), generateName, problem));
        }
        String name = metadata.path("name").asString("");
        if (!name.isEmpty()) {
            Names.pathSegment(name).forEach(problem -> errors.invalid(path.child("name"), name, problem));
        }
        String namespace = metadata.path("namespace").asString("");
        if (!namespace.isEmpty()) {
            Names.dns1123Label(namespace)
                    .forEach(problem -> errors.invalid(path.child("namespace"), namespace, problem));
        }
        JsonNode generation = metadata.path("generation");
        if (generation.isNumber() && generation.doubleValue() < 0) {
            errors.invalid(path.child("generation"), generation, "must be greater than or equal to 0");
        }
        metadata.path("labels").properties().forEach(label -> {
            Labels.key(label.getKey())
                    .forEach(problem -> errors.invalid(path.child("labels"), label.getKey(), problem));
            String value = label.getValue().asString("");
            Labels.value(value).forEach(problem -> errors.invalid(path.child("labels"), value, problem));
        });
        validateAnnotations(path.child("annotations"), metadata.path("annotations"), errors);
        metadata.path("finalizers")
                .forEach(finalizer -> Labels.key(finalizer.asString(""))
                        .forEach(problem -> errors.invalid(path.child("finalizers"), finalizer, problem)));
    }

    private static void validateAnnotations(FieldPath path, JsonNode annotations, FieldErrors errors) {
        long bytes = 0;
        for (Map.Entry<String, JsonNode> annotation : annotations.properties()) {
            String key = annotation.getKey();
            Labels.key(key.toLowerCase(Locale.ROOT)).forEach(problem -> errors.invalid(path, key, problem));
            bytes += key.getBytes(StandardCharsets.UTF_8).length
                    + annotation.getValue().asString("").getBytes(StandardCharsets.UTF_8).length;
        }
        if (bytes > ANNOTATIONS_MAX_BYTES) {
            errors.tooLong(path, ANNOTATIONS_MAX_BYTES);
        }
    }

    private static void coerceMap(
            ObjectNode map,
            Map<String, FieldType> fields,
            String type,
            List<String> droppedPaths,
            String path,
            Consumer<String> onTypeError) {
        List<String> removed = new ArrayList<>();
        for (Map.Entry<String, JsonNode> member : map.properties()) {
            String name = member.getKey();
            FieldType fieldType = fields.get(name);
            if (fieldType == null) {
                droppedPaths.add(path + "." + name);
                removed.add(name);
            } else if (member.getValue().isNull()) {
                removed.add(name);
            } else if (!coerceValue(member.getValue(), fieldType, droppedPaths, path + "." + name, onTypeError)) {
                onTypeError.accept("json: cannot unmarshal " + typeName(firstNonString(member.getValue(), fieldType))
                        + " into Go struct field " + type + "." + name + " of type " + goType(fieldType));
            }
        }
        map.remove(removed);
    }

    /** Returns the first non-string element of a string list or map. */
    private static JsonNode firstNonString(JsonNode value, FieldType fieldType) {
        boolean elements = fieldType == FieldType.STRING_LIST
                ? value.isArray()
                : fieldType == FieldType.STRING_MAP && value.isObject();
        return elements
                ? value.valueStream()
                        .filter(each -> !each.isString())
                        .findFirst()
                        .orElse(value)
                : value;
    }

    private static boolean coerceValue(
            JsonNode value, FieldType fieldType, List<String> droppedPaths, String path, Consumer<String> onTypeError) {
        return switch (fieldType) {
            case STRING -> value.isString();
            case NUMBER -> value.isIntegralNumber();
            case BOOLEAN -> value.isBoolean();
            case STRING_LIST -> value.isArray() && value.valueStream().allMatch(JsonNode::isString);
            case STRING_MAP -> value.isObject() && value.valueStream().allMatch(JsonNode::isString);
            case OWNER_REFERENCES ->
                coerceList(value, OWNER_REFERENCE_FIELDS, "OwnerReference", droppedPaths, path, onTypeError);
            case MANAGED_FIELDS ->
                coerceList(value, MANAGED_FIELDS_ENTRY_FIELDS, "ManagedFieldsEntry", droppedPaths, path, onTypeError);
            case ANY -> true;
        };
    }

    private static boolean coerceList(
            JsonNode value,
            Map<String, FieldType> fields,
            String type,
            List<String> droppedPaths,
            String path,
            Consumer<String> onTypeError) {
        if (!value.isArray()) {
            return false;
        }
        for (int i = 0; i < value.size(); i++) {
            if (!(value.get(i) instanceof ObjectNode element)) {
                return false;
            }
            coerceMap(element, fields, type, droppedPaths, path + "[" + i + "]", onTypeError);
        }
        return true;
    }

    static String typeName(JsonNode value) {
        return switch (value.getNodeType()) {
            case ARRAY -> "array";
            case OBJECT -> "object";
            case STRING -> "string";
            case BOOLEAN -> "bool";
            default -> "number";
        };
    }

    private static String goType(FieldType fieldType) {
        return switch (fieldType) {
            case STRING, STRING_LIST, STRING_MAP -> "string";
            case NUMBER -> "int64";
            case BOOLEAN -> "bool";
            case OWNER_REFERENCES -> "[]v1.OwnerReference";
            case MANAGED_FIELDS -> "[]v1.ManagedFieldsEntry";
            case ANY -> "v1.FieldsV1";
        };
    }
}
