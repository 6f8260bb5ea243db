package io.davit.cel;

import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructTypeReference;
import io.davit.cel.check.DeclaredType;
import io.davit.cel.check.TypeNames;
import io.davit.schema.Schema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An immutable CEL type with Kubernetes' additions, like {@code DeclType}: the size bounds for cost estimation, and the
 * mapping from JSON.
 */
public final class Type implements DeclaredType {

    /** The JSON mapping, which is more specific than CEL's types. */
    public enum Kind {
        /** Any JSON value. */
        DYN,
        INT_OR_STRING,
        NULL,
        BOOL,
        INT,
        UINT,
        DOUBLE,
        STRING,
        BYTES,
        TIMESTAMP,
        DATE,
        DURATION,
        LIST,
        MAP,
        OBJECT,
        OPTIONAL,
        /** A value created by a library or the caller, never from JSON. */
        OPAQUE,
        /** Preserved unknown fields, which expressions can compare but not access. */
        HIDDEN
    }

    /** The maximum request size that Kubernetes assumes. */
    static final long MAX_REQUEST_BYTES = 3L * 1024 * 1024;

    static final long UNBOUNDED_SIZE = Long.MAX_VALUE;

    public static final Type DYN = simpleType(Kind.DYN, SimpleType.DYN, 1);
    public static final Type NULL = simpleType(Kind.NULL, SimpleType.NULL_TYPE, 4);
    public static final Type BOOL = simpleType(Kind.BOOL, SimpleType.BOOL, 4);
    public static final Type INT = simpleType(Kind.INT, SimpleType.INT, 1);
    public static final Type UINT = simpleType(Kind.UINT, SimpleType.UINT, 1);
    public static final Type DOUBLE = simpleType(Kind.DOUBLE, SimpleType.DOUBLE, 1);
    public static final Type STRING = simpleType(Kind.STRING, SimpleType.STRING, 2);
    public static final Type BYTES = simpleType(Kind.BYTES, SimpleType.BYTES, 2);
    public static final Type TIMESTAMP = simpleType(Kind.TIMESTAMP, SimpleType.TIMESTAMP, 12);
    public static final Type DURATION = simpleType(Kind.DURATION, SimpleType.DURATION, 3);
    public static final Type QUANTITY = libraryType("kubernetes.Quantity");
    /** {@code authorizer}: values are {@link Authorizer}s. */
    public static final Type AUTHORIZER = libraryType("kubernetes.authorization.Authorizer");
    /** {@code authorizer.requestResource}: values are {@link ResourceCheck}s. */
    public static final Type RESOURCE_CHECK = libraryType("kubernetes.authorization.ResourceCheck");
    /** The root {@code Object{…}} type, to which an apply configuration evaluates. */
    public static final Type OBJECT_PATCH = libraryType("Object");
    /** {@code JSONPatch{op: …}}: one operation. */
    public static final Type JSON_PATCH = libraryType("JSONPatch");

    private final Kind kind;
    private final CelType celType;
    private final long minimumSize;
    private final long maxElements;
    private final @Nullable Type key;
    private final @Nullable Type element;
    private final Map<String, Type> fields;
    private final Map<String, Type> members;
    private final boolean nullable;
    private final ListKeys listKeys;

    /** The list type, which determines equality and concatenation. */
    public sealed interface ListKeys {
        /** Lists are compared element by element. */
        record Atomic() implements ListKeys {}

        /** Lists are compared as sets of scalars. */
        record Set() implements ListKeys {}

        /** Lists are compared as maps, indexed by these fields of the elements. */
        record Map(List<String> names) implements ListKeys {}
    }

    private Type(Builder builder) {
        this.kind = builder.kind;
        this.celType = builder.celType;
        this.minimumSize = builder.minimumSize;
        this.maxElements = builder.maxElements;
        this.key = builder.key;
        this.element = builder.element;
        this.fields = builder.fields;
        this.members = builder.members;
        this.nullable = builder.nullable;
        this.listKeys = builder.listKeys;
    }

    /**
     * Returns the CEL type of a schema's values, or null if they are not accessible.
     *
     * @param resourceRoot whether this is the root of a resource, which always has apiVersion, kind and two metadata
     *     fields
     */
    public static @Nullable Type of(Schema schema, boolean resourceRoot) {
        return SchemaTypes.toCelType(schema, resourceRoot, "selfType", null);
    }

    /**
     * Returns the type of a resource as published in OpenAPI, where the metadata of custom and embedded resources is
     * fully typed regardless of the CRD.
     *
     * @param name a name for messages, unique among the types of one expression
     * @param metadata the metadata schema, or null to use the schema's own
     */
    public static @Nullable Type ofResource(Schema schema, String name, @Nullable Schema metadata) {
        return SchemaTypes.toCelType(schema, true, name, metadata);
    }

    /** Returns a string type with a maximum length. */
    public static Type string(long maxLength) {
        return builder(Kind.STRING, SimpleType.STRING).sizes(2, maxLength).build();
    }

    /** Returns a dynamic type with a maximum size. */
    public static Type any(long maxSize) {
        return builder(Kind.DYN, SimpleType.ANY).sizes(1, maxSize).build();
    }

    public static Type list(Type element) {
        return list(element, UNBOUNDED_SIZE);
    }

    public static Type list(Type element, long maxItems) {
        return builder(Kind.LIST, ListType.create(element.celType))
                .element(element)
                .sizes(2, maxItems)
                .build();
    }

    public static Type map(Type key, Type value) {
        return map(key, value, UNBOUNDED_SIZE);
    }

    public static Type map(Type key, Type value, long maxProperties) {
        return builder(Kind.MAP, MapType.create(key.celType, value.celType))
                .key(key)
                .element(value)
                .sizes(2, maxProperties)
                .build();
    }

    /**
     * Returns an object type with the given fields, keyed by their JSON names.
     *
     * @param name a name for messages, unique among the types of one expression
     */
    public static Type object(String name, Map<String, Type> members) {
        Map<String, Type> fields = new LinkedHashMap<>();
        members.forEach((member, type) -> {
            String escaped = Escaping.escape(member);
            if (escaped != null) {
                fields.put(escaped, type);
            }
        });
        return builder(Kind.OBJECT, StructTypeReference.create(name))
                .fields(fields, new LinkedHashMap<>(members))
                .sizes(2, 0)
                .build();
    }

    /** Returns the type that corresponds to a checked expression's result type. */
    public static Type of(CelType celType) {
        return switch (celType) {
            case ListType list -> list(of(list.elemType()));
            case MapType map -> map(of(map.keyType()), of(map.valueType()));
            default -> fromCelType(celType);
        };
    }

    private static Type fromCelType(CelType celType) {
        for (Type type : List.of(DYN, NULL, BOOL, INT, UINT, DOUBLE, STRING, BYTES, TIMESTAMP, DURATION)) {
            if (type.celType.equals(celType)) {
                return type;
            }
        }
        return builder(Kind.OPAQUE, celType).build();
    }

    /** Returns the optional type of this type. */
    public Type optional() {
        return builder(Kind.OPTIONAL, OptionalType.create(celType))
                .element(this)
                .build();
    }

    public Kind kind() {
        return kind;
    }

    @Override
    public boolean isObject() {
        return kind == Kind.OBJECT;
    }

    @Override
    public boolean isOptional() {
        return kind == Kind.OPTIONAL;
    }

    /** Returns the corresponding type of the dev.cel checker. */
    @Override
    public CelType celType() {
        return celType;
    }

    /** Returns the minimum serialized size of a value, in bytes. */
    public long minimumSize() {
        return minimumSize;
    }

    /**
     * Returns the maximum number of elements, entries or characters: 0 for unsized types, {@link Long#MAX_VALUE} if
     * unbounded.
     */
    @Override
    public long maxElements() {
        return maxElements;
    }

    /** Returns the maximum number of values of this type that fit into one request. */
    public long maxCardinality() {
        return MAX_REQUEST_BYTES / (minimumSize + 1);
    }

    @Override
    public @Nullable Type key() {
        return key;
    }

    /** Returns the element type of a list, or the value type of a map or optional. */
    @Override
    public @Nullable Type element() {
        return element;
    }

    /** Returns the fields that expressions can select, by their escaped names. */
    @Override
    public Map<String, Type> fields() {
        return fields;
    }

    /** Returns the field for an identifier in an expression, where reserved words need not be escaped. */
    @Override
    public @Nullable Type field(String identifier) {
        Type type = fields.get(identifier);
        return type == null && Escaping.KEYWORDS.contains(identifier) ? fields.get("__" + identifier + "__") : type;
    }

    /** Returns the type of a field by its JSON name, or null if the schema does not declare it. */
    public @Nullable Type member(String name) {
        return members.get(name);
    }

    public Map<String, Type> members() {
        return members;
    }

    public boolean nullable() {
        return nullable;
    }

    public ListKeys listKeys() {
        return listKeys;
    }

    /** Returns the name used in compile errors, such as {@code list(string)} or {@code duration}. */
    @Override
    public String toString() {
        return TypeNames.format(celType);
    }

    /** Returns the name used in result type errors, such as {@code google.protobuf.Duration}. */
    public String declaredName() {
        return TypeNames.declared(celType);
    }

    private static Type simpleType(Kind kind, CelType celType, long minimumSize) {
        return builder(kind, celType).sizes(minimumSize, 0).build();
    }

    private static Type libraryType(String name) {
        return builder(Kind.OPAQUE, StructTypeReference.create(name)).build();
    }

    static Builder builder(Kind kind, CelType celType) {
        return new Builder(kind, celType);
    }

    /** A single-use builder. */
    static final class Builder {

        private final Kind kind;
        private final CelType celType;
        private long minimumSize = 1;
        private long maxElements;
        private @Nullable Type key;
        private @Nullable Type element;
        private Map<String, Type> fields = Map.of();
        private Map<String, Type> members = Map.of();
        private boolean nullable;
        private ListKeys listKeys = new ListKeys.Atomic();

        private Builder(Kind kind, CelType celType) {
            this.kind = kind;
            this.celType = celType;
        }

        Builder sizes(long minimumSize, long maxElements) {
            this.minimumSize = minimumSize;
            this.maxElements = maxElements;
            return this;
        }

        Builder key(Type value) {
            key = value;
            return this;
        }

        Builder element(Type value) {
            element = value;
            return this;
        }

        Builder fields(Map<String, Type> escaped, Map<String, Type> fieldTypes) {
            fields = escaped;
            members = fieldTypes;
            return this;
        }

        Builder nullable(boolean value) {
            nullable = value;
            return this;
        }

        Builder listKeys(ListKeys value) {
            listKeys = value;
            return this;
        }

        Type build() {
            return new Type(this);
        }
    }
}
