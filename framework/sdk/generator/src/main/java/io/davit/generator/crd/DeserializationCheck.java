package io.davit.generator.crd;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.BeanDeserializerFactory;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.util.Converter;
import io.davit.operator.kotlin.KotlinClasses;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.internal.KubernetesDeserializer;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that Jackson can deserialize every value that the schema accepts, since the schema is derived from the
 * serializers. The status is exempt because its values come from the class.
 */
final class DeserializationCheck {

    private final DeserializationConfig config;
    private final DeserializationContext context;
    private final Diagnostics diagnostics;

    DeserializationCheck(ObjectMapper mapper, Diagnostics diagnostics) {
        this.config = mapper.getDeserializationConfig();
        this.context = ((DefaultDeserializationContext) mapper.getDeserializationContext()).createDummyInstance(config);
        this.diagnostics = diagnostics;
    }

    /** Rejects a class that Jackson cannot instantiate. */
    void checkInstantiable(JavaType type, SchemaPath schemaPath) {
        if (KotlinClasses.isKotlinClass(type.getRawClass())
                && !KotlinClasses.isJacksonModulePresent()
                && !canInstantiate(type)) {
            diagnostics.error(
                    "%s: %s is a Kotlin class; add the dependency com.fasterxml.jackson.module:jackson-module-kotlin",
                    schemaPath, type.getRawClass().getSimpleName());
            return;
        }
        if (!schemaPath.isNonStatusField()
                || type.isEnumType()
                || type.isPrimitive()
                || isConcreteJdkType(type.getRawClass())) {
            return;
        }
        String name = type.getRawClass().getSimpleName();
        try {
            BeanDescription bean = config.introspect(type);
            if (hasCustomDeserialization(bean.getClassAnnotations().get(JsonDeserialize.class))
                    || findInstantiator(bean).canInstantiate()) {
                return;
            }
            diagnostics.error(
                    type.isAbstract()
                            ? "%s: Jackson cannot determine which %s to create; add @JsonTypeInfo(use = NAME, property = \"type\") and @JsonSubTypes to it"
                            : "%s: Jackson cannot create a %s; make it a record, or add a no-argument constructor or a @JsonCreator",
                    schemaPath,
                    name);
        } catch (JsonMappingException | IllegalArgumentException e) {
            diagnostics.error("%s: Jackson cannot read a %s: %s", schemaPath, name, String.valueOf(e.getMessage()));
        }
    }

    private boolean canInstantiate(JavaType type) {
        try {
            BeanDescription bean = config.introspect(type);
            return type.isEnumType()
                    || type.isAbstract()
                    || hasCustomDeserialization(bean.getClassAnnotations().get(JsonDeserialize.class))
                    || findInstantiator(bean).canInstantiate();
        } catch (JsonMappingException | IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns whether Jackson needs a value for a field. In Kotlin it does if the parameter is neither nullable nor has a default value. */
    boolean requiresValue(BeanProperty field, JavaType owner) {
        if (!KotlinClasses.isKotlinClass(owner.getRawClass())) {
            return field.isRequired();
        }
        JsonProperty declared = field.getAnnotation(JsonProperty.class);
        return (declared != null && declared.required())
                || config.introspect(owner).findProperties().stream()
                        .filter(property ->
                                property.getName().equals(field.getName()) && property.hasConstructorParameter())
                        .map(property -> config.getAnnotationIntrospector()
                                .hasRequiredMarker(property.getConstructorParameter()))
                        .anyMatch(Boolean.TRUE::equals);
    }

    /** Rejects a field whose value would be dropped, and warns of one that the schema cannot describe. */
    void checkField(BeanProperty field, JavaType owner, JSONSchemaProps schema, SchemaPath schemaPath) {
        if (schemaPath.path().equals(".status." + field.getName())
                && KotlinClasses.isKotlinClass(owner.getRawClass())
                && requiresValue(field, owner)) {
            diagnostics.error(
                    "%s: a status may have only conditions, so make this property nullable or give it a default value",
                    schemaPath);
        }
        if (!schemaPath.isNonStatusField()) {
            return;
        }
        JsonTypeInfo polymorphic = field.getAnnotation(JsonTypeInfo.class);
        if (polymorphic != null && polymorphic.use() != JsonTypeInfo.Id.NONE) {
            diagnostics.error("%s: move @JsonTypeInfo from the field to its type", schemaPath);
        }
        if (isReadOnly(field, owner)) {
            reportReadOnly(owner.getRawClass(), schemaPath);
        }
        JavaType value = field.getType();
        while (value.getContentType() != null || value.hasRawClass(Optional.class)) {
            value = new DeclaredType(value, null).contentType().type();
        }
        boolean parsed = KnownTypes.lacksSchemaValidation(value.getRawClass())
                || hasDeserializer(field.getAnnotation(JsonDeserialize.class));
        if (parsed && !isConstrained(schema)) {
            diagnostics.warning(
                    "%s: the API server cannot check whether a value is a valid %s, so an invalid one stalls its resource; a @Pattern rejects it earlier",
                    schemaPath, value.getRawClass().getSimpleName());
        }
    }

    /** The author cannot annotate a library's class, whose clients send the value, so the schema must accept it. */
    private void reportReadOnly(Class<?> owner, SchemaPath schemaPath) {
        String problem = "%s: %s has a getter but no way to set it, so a value would be dropped; %s";
        if (Objects.equals(
                owner.getProtectionDomain().getCodeSource(),
                schemaPath.kind().getProtectionDomain().getCodeSource())) {
            diagnostics.error(problem, schemaPath, owner.getSimpleName(), "add @JsonIgnore or a setter");
        } else {
            diagnostics.warning(
                    problem, schemaPath, owner.getSimpleName(), "a @SchemaSwap without a targetType omits the field");
        }
    }

    /** Returns the value type of unknown fields if the class accepts them with {@code @JsonAnySetter}. */
    Optional<JavaType> findAnySetterValueType(JavaType type) {
        try {
            AnnotatedMember setter = config.introspect(type).findAnySetterAccessor();
            if (setter instanceof AnnotatedMethod method) {
                return Optional.of(method.getParameterType(1));
            }
            return Optional.ofNullable(setter)
                    .map(field -> field.getType().isMapLikeType()
                            ? field.getType().getContentType()
                            : config.constructType(Object.class));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // checkInstantiable reports it
        }
    }

    private boolean isReadOnly(BeanProperty field, JavaType owner) {
        try {
            BeanDescription bean = config.introspect(owner);
            JsonTypeInfo polymorphic = bean.getClassAnnotations().get(JsonTypeInfo.class);
            if ((polymorphic != null && polymorphic.property().equals(field.getName()))
                    || !field.getMember().getDeclaringClass().isAssignableFrom(owner.getRawClass())
                    || hasCustomDeserialization(bean.getClassAnnotations().get(JsonDeserialize.class))
                    || findInstantiator(bean).canCreateUsingDelegate()) {
                return false;
            }
            // Jackson fills a collection through its getter, and sets the field behind any other, whatever its
            // visibility.
            boolean filled = !owner.isRecordType()
                    && (field.getType().isCollectionLikeType()
                            || field.getType().isMapLikeType());
            return !filled
                    && bean.findProperties().stream()
                            .filter(property -> property.getName().equals(field.getName()))
                            .noneMatch(property -> property.getMutator() != null);
        } catch (JsonMappingException | IllegalArgumentException e) {
            return false; // checkInstantiable reports it
        }
    }

    private ValueInstantiator findInstantiator(BeanDescription bean) throws JsonMappingException {
        return BeanDeserializerFactory.instance.findValueInstantiator(context, bean);
    }

    private static boolean isConstrained(JSONSchemaProps schema) {
        if (schema.getPattern() != null || !schema.getXKubernetesValidations().isEmpty()) {
            return true;
        }
        if (schema.getItems() != null) {
            return isConstrained(schema.getItems().getSchema());
        }
        return schema.getAdditionalProperties() != null
                && isConstrained(schema.getAdditionalProperties().getSchema());
    }

    /** Jackson has built-in deserializers for these types. */
    private static boolean isConcreteJdkType(Class<?> type) {
        return type.getName().startsWith("java.") && !type.isInterface();
    }

    private static boolean hasCustomDeserialization(@Nullable JsonDeserialize annotation) {
        return annotation != null
                && (hasDeserializer(annotation)
                        || annotation.builder() != Void.class
                        || annotation.as() != Void.class
                        || annotation.converter() != Converter.None.class);
    }

    private static boolean hasDeserializer(@Nullable JsonDeserialize annotation) {
        return annotation != null
                && annotation.using() != JsonDeserializer.None.class
                && annotation.using() != KubernetesDeserializer.class;
    }
}
