package io.davit.operator.runtime.conversion;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.davit.operator.ListKeys;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.generator.annotation.ValidationRules;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.lang.annotation.Annotation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** The JSON structure that a resource class, or one of its fields, declares. Nested fields are introspected on demand. */
public final class FieldType {
    /** The path segment for each element of a list or value of a map. */
    static final String EACH = "[*]";

    private static final Set<Class<?>> INTEGER_CLASSES = Set.of(Integer.class, Long.class, Short.class, Byte.class);

    private final ObjectMapper mapper;
    private final JavaType type;
    private final @Nullable BeanProperty property;
    private final Supplier<Optional<Map<String, FieldType>>> children = SingletonSupplier.of(this::introspect);
    private final Supplier<JsonNode> declaredDefault = SingletonSupplier.of(this::parseDefault);

    private FieldType(ObjectMapper mapper, JavaType type, @Nullable BeanProperty property) {
        this.mapper = mapper;
        this.type = type.isReferenceType() ? type.getReferencedType() : type;
        this.property = property;
    }

    public static FieldType of(ObjectMapper mapper, Class<?> resource) {
        return new FieldType(mapper, mapper.constructType(resource), null);
    }

    JavaType javaType() {
        return type;
    }

    /** Returns the type of a field, or of any element if this is a list or a map. */
    public @Nullable FieldType child(String name) {
        return children().get(type.isContainerType() ? EACH : name);
    }

    Map<String, FieldType> children() {
        return children.get().orElse(Map.of());
    }

    /** Returns whether the fields or elements are known, unlike those of arbitrary JSON. */
    boolean isStructured() {
        return children.get().isPresent();
    }

    boolean isSameAs(@Nullable FieldType other) {
        return other != null
                && boxedClass() == other.boxedClass()
                && type.getBindings().equals(other.type.getBindings());
    }

    private Class<?> boxedClass() {
        return ClassUtils.resolvePrimitiveIfNecessary(type.getRawClass());
    }

    /** Returns false if the value certainly has another JSON type. Its content is not examined. */
    boolean accepts(JsonNode value) {
        if (value.isNull() || value.isMissingNode() || hasCustomFormat()) {
            return true;
        }
        if (isStructured()) {
            return type.isContainerType() && !type.isMapLikeType() ? value.isArray() : value.isObject();
        }
        Class<?> scalar = boxedClass();
        if (Number.class.isAssignableFrom(scalar)) {
            return INTEGER_CLASSES.contains(scalar) ? value.canConvertToExactIntegral() : value.isNumber();
        }
        if (scalar == Boolean.class) {
            return value.isBoolean();
        }
        return scalar != String.class || value.isTextual();
    }

    /** Returns the fields that identify the elements of this list. By convention, that is their name. */
    List<String> listKeys() {
        return annotation(ListKeys.class).map(keys -> List.of(keys.value())).orElse(List.of("name"));
    }

    /** Returns the CEL rules on this field and on its class. */
    public Stream<String> validationRules() {
        return Stream.of(
                        annotation(ValidationRule.class).stream(),
                        annotation(ValidationRules.class).stream().flatMap(rules -> Stream.of(rules.value())),
                        Stream.of(type.getRawClass().getAnnotationsByType(ValidationRule.class)))
                .flatMap(rules -> rules)
                .map(ValidationRule::value);
    }

    /** Returns a copy of a value, which may be missing, with the defaults that the API server would add. */
    JsonNode withDefaults(JsonNode value) {
        JsonNode present = value.isMissingNode() ? declaredDefault.get() : value;
        if (present.isArray() && child(EACH) instanceof FieldType element) {
            return mapper.createArrayNode()
                    .addAll(present.valueStream().map(element::withDefaults).toList());
        }
        if (!present.isObject()) {
            return present.deepCopy();
        }
        ObjectNode defaulted = mapper.createObjectNode();
        Set<String> names = JsonTrees.fieldNames(present);
        names.addAll(children().keySet());
        for (String name : names) {
            JsonTrees.put(
                    defaulted,
                    name,
                    child(name) instanceof FieldType field
                            ? field.withDefaults(present.path(name))
                            : present.path(name).deepCopy());
        }
        return defaulted;
    }

    private JsonNode parseDefault() {
        return annotation(Default.class)
                .map(Default::value)
                .or(() -> Optional.ofNullable(property)
                        .map(each -> each.getMetadata().getDefaultValue()))
                .map(text -> type.hasRawClass(String.class) || type.isEnumType()
                        ? TextNode.valueOf(text)
                        : new KubernetesSerialization(new ObjectMapper(), false)
                                .unmarshal("---\n" + text, JsonNode.class))
                .orElse(MissingNode.getInstance());
    }

    private <A extends Annotation> Optional<A> annotation(Class<A> annotationType) {
        return Optional.ofNullable(property).map(each -> each.getAnnotation(annotationType));
    }

    private boolean hasCustomFormat() {
        return annotation(JsonSerialize.class).isPresent()
                || annotation(JsonFormat.class).isPresent()
                || annotation(SchemaFrom.class).isPresent();
    }

    private Optional<Map<String, FieldType>> introspect() {
        if (hasCustomFormat()
                || type.isJavaLangObject()
                || type.hasRawClass(byte[].class)
                || type.hasRawClass(char[].class)) {
            return Optional.empty();
        }
        if (type.isContainerType()) {
            return Optional.of(Map.of(EACH, new FieldType(mapper, type.getContentType(), null)));
        }
        Map<String, FieldType> fields = new LinkedHashMap<>();
        addFields(type, fields);
        JsonSubTypes subtypes = type.getRawClass().getAnnotation(JsonSubTypes.class);
        if (subtypes != null) {
            Stream.of(subtypes.value()).forEach(subtype -> addFields(mapper.constructType(subtype.value()), fields));
        }
        boolean isEmptyObject = type.hasRawClass(Void.class)
                || (type.isRecordType() && type.getRawClass().getRecordComponents().length == 0);
        return fields.isEmpty() && !isEmptyObject ? Optional.empty() : Optional.of(fields);
    }

    private void addFields(JavaType bean, Map<String, FieldType> fields) {
        try {
            mapper.acceptJsonFormatVisitor(bean, new JsonFormatVisitorWrapper.Base() {
                @Override
                public JsonObjectFormatVisitor expectObjectFormat(JavaType visited) {
                    return new JsonObjectFormatVisitor.Base(getProvider()) {
                        @Override
                        public void property(BeanProperty field) {
                            optionalProperty(field);
                        }

                        @Override
                        public void optionalProperty(BeanProperty field) {
                            fields.putIfAbsent(field.getName(), new FieldType(mapper, field.getType(), field));
                        }
                    };
                }
            });
        } catch (JsonMappingException e) {
            throw new IllegalArgumentException("cannot introspect " + bean.toCanonical(), e);
        }
    }
}
