package io.davit.generator.crd;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonAnyFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonArrayFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonBooleanFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonIntegerFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonMapFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonNullFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonNumberFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonStringFormatVisitor;
import io.davit.operator.kotlin.KotlinClasses;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRuleBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds schemas that match how Jackson serializes each type. */
final class SchemaReader {

    /** With this feature, Jackson's Kotlin module reports a primitive without a default value as required. */
    private final ObjectMapper mapper = KotlinClasses.registerJacksonModule(
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES));

    private final SerializerProvider serializers = mapper.getSerializerProviderInstance();
    private final DeserializationCheck deserializationCheck;
    private final PolymorphicTypeReader polymorphicTypeReader;
    private final Diagnostics diagnostics;
    private final FieldReader fieldReader;
    private final ModelClasses modelReader;
    private final UnusedAnnotations unusedAnnotations;

    SchemaReader(Descriptions descriptions, EmbeddedTypes embeddedTypes, Diagnostics diagnostics) {
        this.modelReader = new ModelClasses(this, embeddedTypes, diagnostics);
        this.unusedAnnotations = new UnusedAnnotations(mapper.getSerializationConfig(), diagnostics);
        this.diagnostics = diagnostics;
        this.deserializationCheck = new DeserializationCheck(mapper, diagnostics);
        this.polymorphicTypeReader = new PolymorphicTypeReader(this, mapper.getDeserializationConfig(), diagnostics);
        this.fieldReader = new FieldReader(this, descriptions, deserializationCheck, diagnostics);
    }

    /** Returns the schema of a type, including the constraints on the elements of its lists and maps. */
    JSONSchemaProps read(DeclaredType declaredType, SchemaPath schemaPath) {
        JavaType type = declaredType.type();
        Optional<JSONSchemaProps> predefined = KnownTypes.findSchema(declaredType.rawClass());
        if (predefined.isPresent()) {
            return predefined.get();
        }
        if (declaredType.rawClass() == Optional.class || type.isReferenceType()) {
            return readElement(declaredType.contentType(), schemaPath);
        }
        if (type.isCollectionLikeType() || type.isArrayType()) {
            return readList(declaredType, schemaPath);
        }
        if (type.isMapLikeType()) {
            return readMap(declaredType, schemaPath);
        }
        return readType(type, schemaPath);
    }

    private JSONSchemaProps readElement(DeclaredType declaredType, SchemaPath schemaPath) {
        JSONSchemaProps schema = read(declaredType, schemaPath);
        fieldReader.applyConstraints(schema, declaredType.annotations(), schemaPath);
        return schema;
    }

    private JSONSchemaProps readList(DeclaredType declaredType, SchemaPath schemaPath) {
        JSONSchemaProps items = readElement(declaredType.contentType(), schemaPath.elements());
        JSONSchemaProps schema = Schemas.array(items);
        if (Set.class.isAssignableFrom(declaredType.rawClass()) && isScalar(items)) {
            schema.setXKubernetesListType("set");
        }
        return schema;
    }

    /** A schema can restrict map keys only by listing them or with a CEL rule. */
    private JSONSchemaProps readMap(DeclaredType declaredType, SchemaPath schemaPath) {
        JSONSchemaProps values = readElement(declaredType.contentType(), schemaPath.elements());
        JSONSchemaProps schema = Schemas.map(values);
        JavaType key = declaredType.type().getKeyType();
        if (!schemaPath.isNonStatusField() || key.isTypeOrSuperTypeOf(String.class)) {
            return schema;
        }
        if (key.isEnumType()) {
            Map<String, JSONSchemaProps> constants = new TreeMap<>();
            readType(key, schemaPath).getEnum().forEach(constant -> constants.put(constant.asText(), values));
            schema.setAdditionalProperties(null);
            schema.setProperties(constants);
        } else if ((key.hasRawClass(Integer.class) || key.hasRawClass(Long.class))
                && !schemaPath.isInsideCollection()) {
            int digits = key.hasRawClass(Integer.class) ? 9 : 18;
            schema.setXKubernetesValidations(List.of(new ValidationRuleBuilder()
                    .withRule("self.all(key, key.matches('^(0|-?[1-9][0-9]{0,%d})$'))".formatted(digits - 1))
                    .withMessage("keys must be integers of at most %d digits".formatted(digits))
                    .build()));
        } else {
            diagnostics.error(
                    "%s: the API server cannot check that keys are of type %s here; use String or an enum",
                    schemaPath, key.getRawClass().getSimpleName());
        }
        return schema;
    }

    static boolean isScalar(JSONSchemaProps schema) {
        return schema.getType() != null
                && !schema.getType().equals("object")
                && !schema.getType().equals("array");
    }

    JSONSchemaProps readType(JavaType type, SchemaPath schemaPath) {
        if (schemaPath.enclosingTypes().contains(type.getRawClass())) {
            diagnostics.error(
                    "%s: a %s is recursive, which a CRD schema cannot express; limit it with "
                            + "@SchemaSwap(originalType = %s.class, fieldName = \"%s\", depth = 3) on %s",
                    schemaPath,
                    type.getRawClass().getSimpleName(),
                    schemaPath.enclosingTypes().getLast().getSimpleName(),
                    schemaPath.lastSegment(),
                    schemaPath.kind().getSimpleName());
            return Schemas.any();
        }
        if (ModelClasses.isModelClass(type.getRawClass())) {
            return modelReader.readSchema(type.getRawClass(), schemaPath);
        }
        return polymorphicTypeReader.readSchema(type, schemaPath).orElseGet(() -> readBean(type, schemaPath));
    }

    /** Returns the schema of the class itself, ignoring its subtypes. */
    JSONSchemaProps readBean(JavaType type, SchemaPath schemaPath) {
        deserializationCheck.checkInstantiable(type, schemaPath);
        FormatVisitor visitor = new FormatVisitor(schemaPath);
        visitor.setProvider(serializers);
        try {
            serializers.findValueSerializer(type).acceptJsonFormatVisitor(visitor, type);
            unusedAnnotations.report(type, schemaPath);
        } catch (JsonMappingException e) {
            diagnostics.error("%s: %s", schemaPath, e.getOriginalMessage());
        }
        return visitor.schema();
    }

    /** The visitor to which Jackson's serializers describe their output. */
    private final class FormatVisitor extends JsonFormatVisitorWrapper.Base {

        private final SchemaPath schemaPath;
        private JSONSchemaProps result = Schemas.any();
        private @Nullable JSONSchemaProps additionalProperties;

        FormatVisitor(SchemaPath schemaPath) {
            this.schemaPath = schemaPath;
        }

        @Override
        public JsonObjectFormatVisitor expectObjectFormat(JavaType type) {
            result = Schemas.object();
            SchemaPath inside = schemaPath.enterType(type.getRawClass());
            deserializationCheck
                    .findAnySetterValueType(type)
                    .ifPresent(
                            values -> additionalProperties = read(new DeclaredType(values, null), inside.elements()));
            JsonObjectFormatVisitor visitor = fieldReader.visitorFor(result, type, inside);
            visitor.setProvider(getProvider());
            return visitor;
        }

        /** Returns the visited schema, including the fields that a {@code @JsonAnySetter} accepts. */
        JSONSchemaProps schema() {
            if (additionalProperties == null || schemaPath.isRoot()) {
                return result;
            }
            if (additionalProperties.equals(Schemas.any())) {
                result.setXKubernetesPreserveUnknownFields(true);
            } else if (result.getProperties().isEmpty()) {
                result.setAdditionalProperties(Schemas.map(additionalProperties).getAdditionalProperties());
            } else if (schemaPath.isNonStatusField()) {
                diagnostics.error(
                        "%s: a CRD cannot have both named fields and others of a given type; let @JsonAnySetter take Object, or use a Map field",
                        schemaPath);
            }
            return result;
        }

        @Override
        public JsonStringFormatVisitor expectStringFormat(JavaType type) {
            result = Schemas.string();
            return new JsonStringFormatVisitor.Base() {
                @Override
                public void enumTypes(Set<String> values) {
                    result = Schemas.stringEnum(EnumValues.withoutIgnored(type, values));
                }
            };
        }

        @Override
        public JsonIntegerFormatVisitor expectIntegerFormat(JavaType type) {
            result = Schemas.ofType("integer");
            return new JsonIntegerFormatVisitor.Base() {
                @Override
                public void numberType(JsonParser.NumberType numberType) {
                    result.setFormat(
                            switch (numberType) {
                                case INT -> "int32";
                                case LONG -> "int64";
                                default -> null;
                            });
                    if (numberType == JsonParser.NumberType.INT) {
                        TypeLimits.withRangeOf(type.getRawClass(), TypeLimits.withRangeOf(int.class, result));
                    }
                }
            };
        }

        @Override
        public JsonNumberFormatVisitor expectNumberFormat(JavaType type) {
            result = TypeLimits.withRangeOf(type.getRawClass(), Schemas.ofType("number"));
            return new JsonNumberFormatVisitor.Base();
        }

        @Override
        public JsonBooleanFormatVisitor expectBooleanFormat(JavaType type) {
            result = Schemas.ofType("boolean");
            return new JsonBooleanFormatVisitor.Base();
        }

        @Override
        public JsonNullFormatVisitor expectNullFormat(JavaType type) {
            result = Schemas.object();
            return new JsonNullFormatVisitor.Base();
        }

        @Override
        public JsonAnyFormatVisitor expectAnyFormat(JavaType type) {
            result = Schemas.any();
            return new JsonAnyFormatVisitor.Base();
        }

        @Override
        public JsonArrayFormatVisitor expectArrayFormat(JavaType type) {
            result = Schemas.array(Schemas.any());
            return new JsonArrayFormatVisitor.Base(getProvider());
        }

        @Override
        public JsonMapFormatVisitor expectMapFormat(JavaType type) {
            result = Schemas.map(Schemas.any());
            return new JsonMapFormatVisitor.Base(getProvider());
        }
    }
}
