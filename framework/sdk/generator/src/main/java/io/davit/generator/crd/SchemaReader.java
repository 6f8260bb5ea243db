package io.davit.generator.crd;

import com.fasterxml.jackson.core.JsonParser;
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

    private final ObjectMapper json = new ObjectMapper();
    private final SerializerProvider serializers = json.getSerializerProviderInstance();
    private final Deserialization deserialization;
    private final Subtypes subtypes;
    private final Complaints complaints;
    private final FieldReader fields;
    private final ModelClasses models = new ModelClasses(this);

    SchemaReader(Complaints complaints) {
        this.complaints = complaints;
        this.deserialization = new Deserialization(json, complaints);
        this.subtypes = new Subtypes(this, json.getDeserializationConfig(), complaints);
        this.fields = new FieldReader(this, deserialization, complaints);
    }

    /** Returns the schema of a type, including the constraints on the elements of its lists and maps. */
    JSONSchemaProps read(Written written, Place place) {
        JavaType type = written.type();
        Optional<JSONSchemaProps> known = KnownTypes.schema(written.raw());
        if (known.isPresent()) {
            return known.get();
        }
        if (written.raw() == Optional.class || type.isReferenceType()) {
            return element(written.content(), place);
        }
        if (type.isCollectionLikeType() || type.isArrayType()) {
            return list(written, place);
        }
        if (type.isMapLikeType()) {
            return map(written, place);
        }
        return visit(type, place);
    }

    private JSONSchemaProps element(Written written, Place place) {
        JSONSchemaProps schema = read(written, place);
        fields.constrain(schema, written.annotations(), place);
        return schema;
    }

    private JSONSchemaProps list(Written written, Place place) {
        JSONSchemaProps items = element(written.content(), place.elements());
        JSONSchemaProps schema = Schemas.array(items);
        if (Set.class.isAssignableFrom(written.raw()) && isScalar(items)) {
            schema.setXKubernetesListType("set");
        }
        return schema;
    }

    /** A schema can restrict map keys only by listing them or with a CEL rule. */
    private JSONSchemaProps map(Written written, Place place) {
        JSONSchemaProps values = element(written.content(), place.elements());
        JSONSchemaProps schema = Schemas.map(values);
        JavaType key = written.type().getKeyType();
        if (!place.isInput() || key.isTypeOrSuperTypeOf(String.class)) {
            return schema;
        }
        if (key.isEnumType()) {
            Map<String, JSONSchemaProps> constants = new TreeMap<>();
            visit(key, place).getEnum().forEach(constant -> constants.put(constant.asText(), values));
            schema.setAdditionalProperties(null);
            schema.setProperties(constants);
        } else if ((key.hasRawClass(Integer.class) || key.hasRawClass(Long.class)) && !place.isRepeated()) {
            int digits = key.hasRawClass(Integer.class) ? 9 : 18;
            schema.setXKubernetesValidations(List.of(new ValidationRuleBuilder()
                    .withRule("self.all(key, key.matches('^(0|-?[1-9][0-9]{0,%d})$'))".formatted(digits - 1))
                    .withMessage("keys must be integers of at most %d digits".formatted(digits))
                    .build()));
        } else {
            complaints.mistake(
                    "%s: the API server cannot check that keys are of type %s here; use String or an enum",
                    place, key.getRawClass().getSimpleName());
        }
        return schema;
    }

    private static boolean isScalar(JSONSchemaProps schema) {
        return schema.getType() != null
                && !schema.getType().equals("object")
                && !schema.getType().equals("array");
    }

    JSONSchemaProps visit(JavaType type, Place place) {
        if (place.around().contains(type.getRawClass())) {
            complaints.mistake(
                    "%s: a %s is recursive, which a CRD schema cannot express; limit it with "
                            + "@SchemaSwap(originalType = %s.class, fieldName = \"%s\", depth = 3) on %s",
                    place,
                    type.getRawClass().getSimpleName(),
                    place.around().getLast().getSimpleName(),
                    place.name(),
                    place.kind().getSimpleName());
            return Schemas.any();
        }
        if (ModelClasses.contain(type.getRawClass())) {
            return models.schema(type.getRawClass(), place);
        }
        return subtypes.schema(type, place).orElseGet(() -> bean(type, place));
    }

    /** Returns the schema of the class itself, ignoring its subtypes. */
    JSONSchemaProps bean(JavaType type, Place place) {
        deserialization.checkCreation(type, place);
        Form form = new Form(place);
        form.setProvider(serializers);
        try {
            serializers.findValueSerializer(type).acceptJsonFormatVisitor(form, type);
        } catch (JsonMappingException e) {
            complaints.mistake("%s: %s", place, e.getOriginalMessage());
        }
        return form.schema();
    }

    /** The visitor to which Jackson's serializers describe their output. */
    private final class Form extends JsonFormatVisitorWrapper.Base {

        private final Place place;
        private JSONSchemaProps made = Schemas.any();
        private @Nullable JSONSchemaProps otherFields;

        Form(Place place) {
            this.place = place;
        }

        @Override
        public JsonObjectFormatVisitor expectObjectFormat(JavaType type) {
            made = Schemas.object();
            Place inside = place.inside(type.getRawClass());
            deserialization
                    .anySetter(type)
                    .ifPresent(values -> otherFields = read(new Written(values, null), inside.elements()));
            JsonObjectFormatVisitor visitor = fields.into(made, type, inside);
            visitor.setProvider(getProvider());
            return visitor;
        }

        /** Returns the visited schema, including the fields that a {@code @JsonAnySetter} accepts. */
        JSONSchemaProps schema() {
            if (otherFields == null || place.isRoot()) {
                return made;
            }
            if (otherFields.equals(Schemas.any())) {
                made.setXKubernetesPreserveUnknownFields(true);
            } else if (made.getProperties().isEmpty()) {
                made.setAdditionalProperties(Schemas.map(otherFields).getAdditionalProperties());
            } else if (place.isInput()) {
                complaints.mistake(
                        "%s: a CRD cannot have both named fields and others of a given type; let @JsonAnySetter take Object, or use a Map field",
                        place);
            }
            return made;
        }

        @Override
        public JsonStringFormatVisitor expectStringFormat(JavaType type) {
            made = Schemas.string();
            return new JsonStringFormatVisitor.Base() {
                @Override
                public void enumTypes(Set<String> values) {
                    made = Schemas.oneOf(EnumValues.shown(type, values));
                }
            };
        }

        @Override
        public JsonIntegerFormatVisitor expectIntegerFormat(JavaType type) {
            made = Schemas.typed("integer");
            return new JsonIntegerFormatVisitor.Base() {
                @Override
                public void numberType(JsonParser.NumberType given) {
                    made.setFormat(
                            switch (given) {
                                case INT -> "int32";
                                case LONG -> "int64";
                                default -> null;
                            });
                    if (given == JsonParser.NumberType.INT) {
                        TypeLimits.withRangeOf(type.getRawClass(), TypeLimits.withRangeOf(int.class, made));
                    }
                }
            };
        }

        @Override
        public JsonNumberFormatVisitor expectNumberFormat(JavaType type) {
            made = TypeLimits.withRangeOf(type.getRawClass(), Schemas.typed("number"));
            return new JsonNumberFormatVisitor.Base();
        }

        @Override
        public JsonBooleanFormatVisitor expectBooleanFormat(JavaType type) {
            made = Schemas.typed("boolean");
            return new JsonBooleanFormatVisitor.Base();
        }

        @Override
        public JsonNullFormatVisitor expectNullFormat(JavaType type) {
            made = Schemas.object();
            return new JsonNullFormatVisitor.Base();
        }

        @Override
        public JsonAnyFormatVisitor expectAnyFormat(JavaType type) {
            made = Schemas.any();
            return new JsonAnyFormatVisitor.Base();
        }

        @Override
        public JsonArrayFormatVisitor expectArrayFormat(JavaType type) {
            made = Schemas.array(Schemas.any());
            return new JsonArrayFormatVisitor.Base(getProvider());
        }

        @Override
        public JsonMapFormatVisitor expectMapFormat(JavaType type) {
            made = Schemas.map(Schemas.any());
            return new JsonMapFormatVisitor.Base(getProvider());
        }
    }
}
