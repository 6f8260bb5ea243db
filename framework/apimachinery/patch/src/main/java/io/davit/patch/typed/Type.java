package io.davit.patch.typed;

import io.davit.patch.fields.PathElement;
import io.davit.schema.ListType;
import io.davit.schema.Schema;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The merge topology of a value according to its schema: whether it is atomic or granular, and the types of its parts.
 *
 * <p>By default, maps are granular and lists are atomic. Unknown fields are allowed below a schema that preserves them.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/#merge-strategy">Merge strategy</a>
 */
public final class Type {

    static final Type ANY = new Type(Schema.builder().build(), true, false, null);
    private static final Type STRING = new Type(Schema.builder().type("string").build(), false, false, null);

    private final Schema schema;
    private final boolean preservesUnknownFields;
    private final boolean isResource;
    private final @Nullable Schema metadataSchema;

    private Type(Schema schema, boolean preservesUnknownFields, boolean isResource, @Nullable Schema metadataSchema) {
        this.schema = schema;
        this.preservesUnknownFields = preservesUnknownFields || schema.preservesUnknownFields();
        this.isResource = isResource;
        this.metadataSchema = metadataSchema;
    }

    /** Returns the type of a built-in kind. */
    public static Type builtIn(Schema schema) {
        return new Type(schema, false, false, null);
    }

    /**
     * Returns the type of a custom resource, whose schema need not declare {@code apiVersion}, {@code kind} and {@code
     * metadata}.
     *
     * @param metadata the schema of {@code ObjectMeta}
     * @param preserveUnknownFields whether unknown fields are preserved
     */
    public static Type custom(Schema schema, Schema metadata, boolean preserveUnknownFields) {
        return new Type(schema, preserveUnknownFields, true, metadata);
    }

    /** Returns how a value of this type is merged. Null and mistyped values use the type's primary form. */
    MergeMode mergeMode(@Nullable JsonNode value) {
        boolean any = schema.type().isEmpty();
        boolean map = any || schema.type().equals("object");
        boolean list = any || schema.type().equals("array");
        if (value != null && value.isObject() && map) {
            return MergeMode.MAP;
        }
        if (value != null && value.isArray() && list) {
            return MergeMode.LIST;
        }
        if (any && value != null && !value.isNull()) {
            return MergeMode.SCALAR;
        }
        return map ? MergeMode.MAP : list ? MergeMode.LIST : MergeMode.SCALAR;
    }

    /** Returns whether this is an atomic map, which has a single owner. */
    boolean isAtomicMap() {
        return schema.atomicMap() || isRawExtension();
    }

    /** Returns whether this is an atomic list, which has a single owner. */
    boolean isAtomicList() {
        return schema.listType() == ListType.ATOMIC;
    }

    /** Returns whether this is an opaque embedded object. */
    private boolean isRawExtension() {
        return schema.reference().endsWith(".runtime.RawExtension");
    }

    /** Returns whether the name is a declared field rather than a map key. */
    boolean declaresField(String name) {
        return schema.property(name) != null || (isResource && isMetaField(name));
    }

    private static boolean isMetaField(String name) {
        return name.equals("apiVersion") || name.equals("kind") || name.equals("metadata");
    }

    /** Returns the type of a field, or null if the field is not allowed. */
    @Nullable
    Type fieldType(String name) {
        if (isResource && isMetaField(name)) {
            return name.equals("metadata") && metadataSchema != null ? builtIn(metadataSchema) : STRING;
        }
        Schema property = schema.property(name);
        Schema values = property != null ? property : schema.additionalProperties();
        if (values != null) {
            return childType(values);
        }
        Boolean others = schema.additionalPropertiesAllowed();
        boolean allowed = others != null
                ? others
                : preservesUnknownFields || schema.properties().isEmpty();
        return allowed ? ANY : null;
    }

    /** Returns the element type of a list. */
    Type itemType() {
        Schema items = schema.items();
        return items == null ? ANY : childType(items);
    }

    private Type childType(Schema other) {
        return new Type(other, preservesUnknownFields, other.embeddedResource(), metadataSchema);
    }

    /**
     * Returns the path element for an item of an associative list, or null if the item is null, lacks its keys or has
     * the wrong type.
     */
    @Nullable
    PathElement pathElement(JsonNode item) {
        if (schema.listType() == ListType.SET) {
            return item.isContainer() || item.isNull() ? null : PathElement.value(item);
        }
        if (!item.isObject()) {
            return null;
        }
        TreeMap<String, JsonNode> keys = new TreeMap<>();
        Schema items = schema.items();
        for (String key : schema.listMapKeys()) {
            JsonNode value = item.get(key);
            Schema field = items == null ? null : items.property(key);
            JsonNode existing = value != null ? value : field == null ? null : field.defaultValue();
            if (existing != null) {
                keys.put(key, existing);
            }
        }
        return keys.isEmpty() ? null : PathElement.key(keys);
    }

    List<String> listMapKeys() {
        return schema.listMapKeys();
    }

    boolean isSet() {
        return schema.listType() == ListType.SET;
    }

    /** Returns the type error of a scalar, or null if it is valid. */
    @Nullable
    String typeError(JsonNode value) {
        boolean container = value.isContainer() || value.isNull();
        return switch (schema.type()) {
            case "integer", "number" ->
                value.isNumber() ? null : "expected numeric (int or float), got " + GoValue.typeName(value);
            case "boolean" -> value.isBoolean() ? null : "expected boolean, got " + GoValue.formatPointer(value);
            case "string" -> {
                boolean strict = !schema.reference().endsWith(".Quantity")
                        && (schema.format().isEmpty() || schema.format().equals("byte"));
                if (strict) {
                    yield value.isString() ? null : "expected string, got " + GoValue.formatGoSyntax(value);
                }
                yield container ? "expected any scalar, got " + GoValue.formatPointer(value) : null;
            }
            default -> container ? "expected any scalar, got " + GoValue.formatPointer(value) : null;
        };
    }
}
