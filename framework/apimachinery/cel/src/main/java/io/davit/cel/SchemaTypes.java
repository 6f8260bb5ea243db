package io.davit.cel;

import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructTypeReference;
import io.davit.schema.Schema;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Derives CEL types from structural schemas. Sizes that a schema leaves unbounded are bounded by the maximum request
 * size.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-rules">Validation
 *     rules</a>
 */
final class SchemaTypes {

    private static final long MAX_STRING_LENGTH = Type.MAX_REQUEST_BYTES - 2;
    private static final long MAX_TIME_LENGTH = 32;
    private static final long MAX_DATE_LENGTH = 12;
    private static final String QUANTITY_SCHEMA_NAME = "io.k8s.apimachinery.pkg.api.resource.Quantity";

    /** A shared instance, because most fields of most CRDs have this type. */
    private static final Type DEFAULT_STRING_TYPE = Type.string(MAX_STRING_LENGTH);

    /** The definitions being resolved. A recursive reference becomes an object without fields. */
    private final Set<String> referencesInProgress = new HashSet<>();

    private final @Nullable Schema metadataSchema;

    private SchemaTypes(@Nullable Schema metadataSchema) {
        this.metadataSchema = metadataSchema;
    }

    /**
     * @param metadata the schema of a resource's metadata; null to use the one in the resource's schema, or else just
     *     {@code name} and {@code generateName}
     */
    static @Nullable Type toCelType(Schema schema, boolean root, String name, @Nullable Schema metadata) {
        return new SchemaTypes(metadata).convertSchema(schema, root, name);
    }

    private @Nullable Type convertSchema(Schema schema, boolean root, String name) {
        String reference = schema.reference();
        if (reference.isEmpty()) {
            return convertResolvedSchema(schema, root, name);
        }
        // OpenAPI declares a quantity as a string or a number, and union types are not accessible
        if (reference.equals(QUANTITY_SCHEMA_NAME)) {
            return null;
        }
        if (!referencesInProgress.add(reference)) {
            return Type.object(name, Map.of());
        }
        Type type = convertResolvedSchema(schema, root, name);
        referencesInProgress.remove(reference);
        return type;
    }

    private @Nullable Type convertResolvedSchema(Schema schema, boolean root, String name) {
        if (schema.intOrString()) {
            return Type.builder(Type.Kind.INT_OR_STRING, SimpleType.DYN)
                    .sizes(1, maxStringBytes(schema, MAX_STRING_LENGTH))
                    .nullable(schema.nullable())
                    .build();
        }
        return switch (schema.type()) {
            case "array" -> listType(schema, name);
            // a resource root always has accessible fields, whatever its schema says
            case "object" -> objectType(schema, root, name);
            case "string" -> stringType(schema);
            case "boolean" -> scalarType(schema, Type.BOOL);
            case "number" -> scalarType(schema, Type.DOUBLE);
            case "integer" -> scalarType(schema, Type.INT);
            default -> null;
        };
    }

    private static Type scalarType(Schema schema, Type type) {
        return schema.nullable()
                ? Type.builder(type.kind(), type.celType())
                        .sizes(type.minimumSize(), 0)
                        .nullable(true)
                        .build()
                : type;
    }

    private @Nullable Type listType(Schema schema, String name) {
        Schema items = schema.items();
        Type element = items == null ? null : convertSchema(items, items.embeddedResource(), name + ".@idx");
        if (element == null) {
            return null;
        }
        Long maxItems = schema.constraints().maxItems();
        return Type.builder(Type.Kind.LIST, ListType.create(element.celType()))
                .element(element)
                .sizes(2, maxItems == null ? MAX_STRING_LENGTH / (element.minimumSize() + 1) : nonNegative(maxItems))
                .nullable(schema.nullable())
                .listKeys(
                        switch (schema.listType()) {
                            case ATOMIC -> new Type.ListKeys.Atomic();
                            case SET -> new Type.ListKeys.Set();
                            case MAP -> new Type.ListKeys.Map(schema.listMapKeys());
                        })
                .build();
    }

    private @Nullable Type objectType(Schema schema, boolean root, String name) {
        Schema values = schema.additionalProperties();
        if (values != null) {
            Type element = convertSchema(values, values.embeddedResource(), name + ".@elem");
            if (element == null) {
                return null;
            }
            Long maxProperties = schema.constraints().maxProperties();
            return Type.builder(Type.Kind.MAP, MapType.create(SimpleType.STRING, element.celType()))
                    .key(Type.STRING)
                    .element(element)
                    .sizes(
                            2,
                            maxProperties == null
                                    ? MAX_STRING_LENGTH / (element.minimumSize() + 6)
                                    : nonNegative(maxProperties))
                    .nullable(schema.nullable())
                    .build();
        }
        Map<String, Type> fields = new LinkedHashMap<>();
        Map<String, Type> members = new LinkedHashMap<>();
        long size = 2;
        Map<String, Schema> properties = root ? withObjectMeta(schema.properties()) : schema.properties();
        for (Map.Entry<String, Schema> property : properties.entrySet()) {
            Schema propertySchema = property.getValue();
            String member = property.getKey();
            String escaped = Escaping.escape(member);
            Type type = convertSchema(
                    propertySchema,
                    propertySchema.embeddedResource(),
                    name + "." + (escaped == null ? member : escaped));
            if (type == null) {
                members.put(member, INACCESSIBLE_TYPE);
                continue;
            }
            members.put(member, type);
            if (escaped != null) {
                fields.put(escaped, type);
            }
            if (schema.required().contains(member) && propertySchema.defaultValue() == null) {
                size += member.getBytes(StandardCharsets.UTF_8).length + type.minimumSize() + 4;
            }
        }
        return Type.builder(Type.Kind.OBJECT, StructTypeReference.create(name))
                .fields(fields, members.equals(fields) ? fields : members)
                .sizes(size, 0)
                .nullable(schema.nullable())
                .build();
    }

    private static final Type INACCESSIBLE_TYPE =
            Type.builder(Type.Kind.HIDDEN, SimpleType.DYN).nullable(true).build();

    private Map<String, Schema> withObjectMeta(Map<String, Schema> properties) {
        Map<String, Schema> all = new LinkedHashMap<>(properties);
        Schema string = Schema.builder().type("string").build();
        if (metadataSchema != null) {
            all.put("kind", string);
            all.put("apiVersion", string);
            all.put("metadata", metadataSchema);
            return all;
        }
        Schema declared = all.get("metadata");
        boolean complete = hasProperty(all, "kind", "string")
                && hasProperty(all, "apiVersion", "string")
                && declared != null
                && declared.type().equals("object")
                && hasProperty(declared.properties(), "name", "string")
                && hasProperty(declared.properties(), "generateName", "string");
        if (!complete) {
            all.put("kind", string);
            all.put("apiVersion", string);
            all.put(
                    "metadata",
                    Schema.builder()
                            .type("object")
                            .properties(Map.of("name", string, "generateName", string))
                            .build());
        }
        return all;
    }

    private static boolean hasProperty(Map<String, Schema> properties, String name, String type) {
        Schema schema = properties.get(name);
        return schema != null && schema.type().equals(type);
    }

    private static Type stringType(Schema schema) {
        return switch (schema.format()) {
            case "byte" -> {
                Long maxLength = schema.constraints().maxLength();
                yield sizedType(
                        schema,
                        Type.Kind.BYTES,
                        SimpleType.BYTES,
                        2,
                        maxLength == null ? MAX_STRING_LENGTH : nonNegative(maxLength));
            }
            case "duration" -> sizedType(schema, Type.Kind.DURATION, SimpleType.DURATION, 3, MAX_TIME_LENGTH);
            case "date" -> sizedType(schema, Type.Kind.DATE, SimpleType.TIMESTAMP, MAX_DATE_LENGTH, MAX_DATE_LENGTH);
            case "date-time" -> sizedType(schema, Type.Kind.TIMESTAMP, SimpleType.TIMESTAMP, 21, MAX_TIME_LENGTH);
            default -> {
                long length = maxStringBytes(
                        schema, schema.enumeration().isEmpty() ? MAX_STRING_LENGTH : maxLength(schema.enumeration()));
                yield length == MAX_STRING_LENGTH && !schema.nullable()
                        ? DEFAULT_STRING_TYPE
                        : sizedType(schema, Type.Kind.STRING, SimpleType.STRING, 2, length);
            }
        };
    }

    private static Type sizedType(Schema schema, Type.Kind kind, CelType celType, long minimum, long maximum) {
        return Type.builder(kind, celType)
                .sizes(minimum, maximum)
                .nullable(schema.nullable())
                .build();
    }

    /** Schemas count characters, but costs count bytes, up to four per character. */
    private static long maxStringBytes(Schema schema, long fallback) {
        Long maxLength = schema.constraints().maxLength();
        return maxLength == null ? fallback : nonNegative(maxLength) * 4;
    }

    private static long maxLength(List<JsonNode> values) {
        return values.stream()
                .filter(JsonNode::isString)
                .mapToLong(value -> value.stringValue().getBytes(StandardCharsets.UTF_8).length)
                .max()
                .orElse(0);
    }

    private static long nonNegative(long value) {
        return Math.max(0, value);
    }
}
