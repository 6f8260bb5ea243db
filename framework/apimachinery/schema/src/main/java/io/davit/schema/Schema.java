package io.davit.schema;

import io.davit.model.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An immutable structural schema of an object or field.
 *
 * <p>A schema may refer to a named definition, possibly cyclically, as those of built-in kinds do. It then delegates
 * {@link #properties()}, {@link #items()}, {@link #type()} and the other structural properties to the definition. Its
 * own default, description, list type, map type and patch settings override the definition's.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#specifying-a-structural-schema">Structural
 *     schemas</a>
 */
public final class Schema {

    private final Builder builder;
    private final @Nullable Supplier<Schema> referenceResolver;

    private Schema(Builder builder) {
        this.builder = builder;
        this.referenceResolver = builder.referenceResolver;
    }

    /** Reads the schema of a CustomResourceDefinition. Malformed parts are treated as absent. */
    public static Schema read(ObjectNode openApiV3Schema) {
        return SchemaReader.read(openApiV3Schema);
    }

    /**
     * Reads a schema whose subschemas the caller provides.
     *
     * @param subschemaReader returns the schemas of properties, items and additional properties
     */
    public static Schema read(ObjectNode openApiV3Schema, Function<ObjectNode, Schema> subschemaReader) {
        return SchemaReader.read(openApiV3Schema, subschemaReader);
    }

    public static Builder builder() {
        return new Builder();
    }

    /**
     * Returns {@code object}, {@code array}, {@code string}, {@code integer}, {@code number} or {@code boolean}; empty
     * if any type is allowed.
     */
    public String type() {
        return referenceResolver == null
                ? builder.type
                : referenceResolver.get().type();
    }

    public Map<String, Schema> properties() {
        return referenceResolver == null
                ? builder.properties
                : referenceResolver.get().properties();
    }

    public @Nullable Schema property(String name) {
        return properties().get(name);
    }

    /** Returns the schema of an array's elements. */
    public @Nullable Schema items() {
        return referenceResolver == null
                ? builder.items
                : referenceResolver.get().items();
    }

    /** Returns the schema of a map's values. */
    public @Nullable Schema additionalProperties() {
        return referenceResolver == null
                ? builder.additionalProperties
                : referenceResolver.get().additionalProperties();
    }

    public Set<String> required() {
        return referenceResolver == null
                ? builder.required
                : referenceResolver.get().required();
    }

    /**
     * Returns the OpenAPI {@code format}, such as {@code int32}, {@code date-time} or {@code int-or-string}; empty if
     * absent.
     */
    public String format() {
        return referenceResolver == null
                ? builder.format
                : referenceResolver.get().format();
    }

    public List<JsonNode> enumeration() {
        return referenceResolver == null || !builder.enumeration.isEmpty()
                ? builder.enumeration
                : referenceResolver.get().enumeration();
    }

    /** Returns whether a value is in the {@code enum}. Null never is, even if it is listed. */
    boolean enumContains(JsonNode value) {
        if (referenceResolver != null && builder.enumeration.isEmpty()) {
            return referenceResolver.get().enumContains(value);
        }
        return value.isString()
                ? builder.enumStrings.contains(value.stringValue())
                : builder.enumeration.stream()
                        .anyMatch(each -> !each.isString() && !each.isNull() && Json.same(each, value));
    }

    public @Nullable JsonNode defaultValue() {
        return referenceResolver == null || builder.defaultValue != null
                ? builder.defaultValue
                : referenceResolver.get().defaultValue();
    }

    public String description() {
        return referenceResolver == null || !builder.description.isEmpty()
                ? builder.description
                : referenceResolver.get().description();
    }

    public ListType listType() {
        return builder.listType;
    }

    public List<String> listMapKeys() {
        return builder.listMapKeys;
    }

    /**
     * Returns whether {@code x-kubernetes-map-type} is {@code atomic}, so that the map or object has a single owner.
     */
    public boolean atomicMap() {
        return !builder.granularMap
                && (builder.atomicMap
                        || (referenceResolver != null && referenceResolver.get().atomicMap()));
    }

    /** {@code x-kubernetes-patch-strategy}: any of {@code merge}, {@code replace}, {@code retainKeys}. */
    public Set<String> patchStrategies() {
        return builder.patchStrategies;
    }

    /** {@code x-kubernetes-patch-merge-key}; empty when absent. */
    public String patchMergeKey() {
        return builder.patchMergeKey;
    }

    public boolean intOrString() {
        return builder.intOrString
                || (referenceResolver != null && referenceResolver.get().intOrString());
    }

    /** Returns whether null is a valid value, distinct from an absent field. */
    public boolean nullable() {
        return builder.nullable;
    }

    /** {@code x-kubernetes-preserve-unknown-fields}: whether undeclared fields are exempt from pruning. */
    public boolean preservesUnknownFields() {
        return builder.preservesUnknownFields;
    }

    /** {@code x-kubernetes-embedded-resource}: the value is an object with apiVersion, kind and metadata. */
    public boolean embeddedResource() {
        return builder.embeddedResource;
    }

    /** Returns {@code additionalProperties} if it is a boolean rather than a schema; otherwise null. */
    public @Nullable Boolean additionalPropertiesAllowed() {
        return builder.additionalPropertiesAllowed;
    }

    public Constraints constraints() {
        return referenceResolver == null
                ? builder.constraints
                : referenceResolver.get().constraints();
    }

    public List<Schema> allOf() {
        return builder.allOf;
    }

    public List<Schema> anyOf() {
        return builder.anyOf;
    }

    public List<Schema> oneOf() {
        return builder.oneOf;
    }

    public @Nullable Schema not() {
        return builder.not;
    }

    /** Returns the source JSON, including descriptions, or an empty object if the schema was not read from JSON. */
    public ObjectNode source() {
        return builder.source;
    }

    /** Returns the CEL rules in {@code x-kubernetes-validations} as written, or a missing node. */
    public JsonNode rules() {
        return builder.source.path("x-kubernetes-validations");
    }

    /**
     * Returns the name of the referenced definition, such as {@code io.k8s.api.core.v1.PodSpec}; empty for an inline
     * schema.
     */
    public String reference() {
        return builder.reference;
    }

    /** A single-use builder. */
    public static final class Builder {

        private String type = "";
        private Map<String, Schema> properties = Map.of();
        private @Nullable Schema items;
        private @Nullable Schema additionalProperties;
        private Set<String> required = Set.of();
        private String format = "";
        private List<JsonNode> enumeration = List.of();
        private Set<String> enumStrings = Set.of();
        private @Nullable JsonNode defaultValue;
        private String description = "";
        private ListType listType = ListType.ATOMIC;
        private List<String> listMapKeys = List.of();
        private boolean atomicMap;
        private boolean granularMap;
        private Set<String> patchStrategies = Set.of();
        private String patchMergeKey = "";
        private boolean intOrString;
        private String reference = "";
        private @Nullable Supplier<Schema> referenceResolver;
        private boolean nullable;
        private boolean preservesUnknownFields;
        private boolean embeddedResource;
        private @Nullable Boolean additionalPropertiesAllowed;
        private Constraints constraints = Constraints.NONE;
        private List<Schema> allOf = List.of();
        private List<Schema> anyOf = List.of();
        private List<Schema> oneOf = List.of();
        private @Nullable Schema not;
        private ObjectNode source = Json.object();

        private Builder() {}

        public Builder type(String value) {
            type = value;
            return this;
        }

        /** Sets the properties, preserving their order. */
        public Builder properties(Map<String, Schema> values) {
            properties = values.isEmpty() ? Map.of() : new LinkedHashMap<>(values);
            return this;
        }

        public Builder items(Schema value) {
            items = value;
            return this;
        }

        public Builder additionalProperties(Schema value) {
            additionalProperties = value;
            return this;
        }

        public Builder required(Set<String> values) {
            required = values;
            return this;
        }

        public Builder format(String value) {
            format = value;
            return this;
        }

        public Builder enumeration(List<JsonNode> values) {
            enumeration = values;
            enumStrings = values.stream()
                    .filter(JsonNode::isString)
                    .map(JsonNode::stringValue)
                    .collect(Collectors.toUnmodifiableSet());
            return this;
        }

        public Builder defaultValue(@Nullable JsonNode value) {
            defaultValue = value;
            return this;
        }

        public Builder description(String value) {
            description = value;
            return this;
        }

        public Builder listType(ListType value) {
            listType = value;
            return this;
        }

        public Builder listMapKeys(List<String> values) {
            listMapKeys = values;
            return this;
        }

        public Builder atomicMap(boolean value) {
            atomicMap = value;
            return this;
        }

        /** Makes a reference granular regardless of its definition ({@code x-kubernetes-map-type: granular}). */
        public Builder granularMap(boolean value) {
            granularMap = value;
            return this;
        }

        public Builder patchStrategies(Set<String> values) {
            patchStrategies = values;
            return this;
        }

        public Builder patchMergeKey(String value) {
            patchMergeKey = value;
            return this;
        }

        public Builder intOrString(boolean value) {
            intOrString = value;
            return this;
        }

        public Builder nullable(boolean value) {
            nullable = value;
            return this;
        }

        public Builder preservesUnknownFields(boolean value) {
            preservesUnknownFields = value;
            return this;
        }

        public Builder embeddedResource(boolean value) {
            embeddedResource = value;
            return this;
        }

        public Builder additionalPropertiesAllowed(@Nullable Boolean value) {
            additionalPropertiesAllowed = value;
            return this;
        }

        public Builder constraints(Constraints value) {
            constraints = value;
            return this;
        }

        public Builder allOf(List<Schema> values) {
            allOf = values;
            return this;
        }

        public Builder anyOf(List<Schema> values) {
            anyOf = values;
            return this;
        }

        public Builder oneOf(List<Schema> values) {
            oneOf = values;
            return this;
        }

        public Builder not(@Nullable Schema value) {
            not = value;
            return this;
        }

        /** Sets the source JSON, which must not be modified afterwards. */
        public Builder source(ObjectNode value) {
            source = value;
            return this;
        }

        /** Sets a lazily resolved reference, so that definitions may be cyclic. */
        public Builder reference(String name, Supplier<Schema> target) {
            reference = name;
            referenceResolver = target;
            return this;
        }

        public Schema build() {
            return new Schema(this);
        }
    }
}
