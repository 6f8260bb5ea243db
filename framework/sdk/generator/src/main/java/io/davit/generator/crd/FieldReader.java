package io.davit.generator.crd;

import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.PropertyMetadata;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import com.fasterxml.jackson.databind.ser.AnyGetterWriter;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.davit.generator.constraint.Constraints;
import io.davit.operator.ListKeys;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Nullable;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.generator.annotation.ValidationRules;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Builds the schemas of an object's fields from their types and annotations. */
final class FieldReader {

    /** Every resource has these fields, and the API server knows their schemas. */
    private static final Set<String> STANDARD_FIELDS = Set.of("apiVersion", "kind", "metadata");

    private final SchemaReader schemaReader;
    private final DeserializationCheck deserializationCheck;
    private final Diagnostics diagnostics;
    private final DefaultValues defaultValues;
    private final Descriptions descriptions;

    FieldReader(
            SchemaReader schemaReader,
            Descriptions descriptions,
            DeserializationCheck deserializationCheck,
            Diagnostics diagnostics) {
        this.deserializationCheck = deserializationCheck;
        this.schemaReader = schemaReader;
        this.descriptions = descriptions;
        this.diagnostics = diagnostics;
        this.defaultValues = new DefaultValues(diagnostics);
    }

    /** Returns a visitor that adds each visited field to the object's schema. */
    JsonObjectFormatVisitor visitorFor(JSONSchemaProps object, JavaType owner, SchemaPath schemaPath) {
        Map<String, JSONSchemaProps> properties = new TreeMap<>();
        Set<String> required = new TreeSet<>();
        object.setProperties(properties);
        applyAnnotations(object, owner.getRawClass());
        return new JsonObjectFormatVisitor.Base() {

            @Override
            public void property(BeanProperty field) {
                optionalProperty(field);
            }

            @Override
            public void optionalProperty(BeanProperty field) {
                if (field instanceof AnyGetterWriter
                        || (schemaPath.isRoot() && STANDARD_FIELDS.contains(field.getName()))) {
                    return;
                }
                read(field, owner.getRawClass(), schemaPath).ifPresent(schema -> {
                    deserializationCheck.checkField(field, owner, schema, schemaPath.field(field.getName()));
                    properties.put(field.getName(), schema);
                    if (isRequired(field, owner, schema)) {
                        required.add(field.getName());
                        object.setRequired(List.copyOf(required));
                    }
                });
            }
        };
    }

    private static void applyAnnotations(JSONSchemaProps object, Class<?> type) {
        if (type.isAnnotationPresent(PreserveUnknownFields.class)) {
            object.setXKubernetesPreserveUnknownFields(true);
        }
        for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
            CelRules.addToSchema(object, Stream.of(at.getAnnotationsByType(ValidationRule.class)));
        }
    }

    private Optional<JSONSchemaProps> read(BeanProperty field, Class<?> owner, SchemaPath parent) {
        String name = field.getName();
        SchemaPath schemaPath = parent.field(name);
        DeclaredType declaredType = DeclaredType.of(field);
        Optional<SchemaSwaps.Swap> swap = parent.swaps().find(owner, name);
        Class<?> other = Optional.ofNullable(field.getAnnotation(SchemaFrom.class))
                .<Class<?>>map(SchemaFrom::type)
                .orElse(null);
        if (swap.isPresent()) {
            schemaPath = schemaPath.decrementSwapDepth(owner, name);
            other = swap.get().depth() > 0 ? null : swap.get().target();
        }
        if (other == void.class) {
            return Optional.empty();
        }
        if (other != null) {
            declaredType = new DeclaredType(TypeFactory.defaultInstance().constructType(other), null);
        }
        JSONSchemaProps schema = schemaReader.read(declaredType, schemaPath);
        applyAnnotations(field, schema, schemaPath);
        parent.fieldIndex().add(schemaPath.path(), field, schema);
        return Optional.of(schema);
    }

    private void applyAnnotations(BeanProperty field, JSONSchemaProps schema, SchemaPath schemaPath) {
        PropertyMetadata metadata = field.getMetadata();
        if (metadata.getDescription() != null) {
            schema.setDescription(metadata.getDescription());
        } else {
            descriptions.findDescription(field).ifPresent(schema::setDescription);
        }
        if (field.getAnnotation(Nullable.class) != null) {
            schema.setNullable(true);
        }
        if (field.getAnnotation(PreserveUnknownFields.class) != null) {
            schema.setXKubernetesPreserveUnknownFields(true);
        }
        if (field.getAnnotation(ListKeys.class) instanceof ListKeys keys) {
            applyListKeys(schema, List.of(keys.value()), schemaPath);
        }
        applyConstraints(schema, annotations(field), schemaPath);
        CelRules.addToSchema(schema, validationRules(field));
        Default annotation = field.getAnnotation(Default.class);
        String value = annotation == null ? metadata.getDefaultValue() : annotation.value();
        if (value != null) {
            defaultValues.setDefault(schema, value, schemaPath);
        }
    }

    private void applyListKeys(JSONSchemaProps list, List<String> keys, SchemaPath schemaPath) {
        List<String> scalarFields = Stream.ofNullable(list.getItems())
                .flatMap(items -> items.getSchema().getProperties().entrySet().stream())
                .filter(field -> SchemaReader.isScalar(field.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        if (keys.isEmpty() || !scalarFields.containsAll(keys)) {
            diagnostics.error(
                    "%s: @ListKeys has %s, but must name scalar fields of a list's elements, which are %s",
                    schemaPath, keys, scalarFields);
        } else {
            Schemas.setListKeys(list, keys);
        }
    }

    private static Iterable<Annotation> annotations(BeanProperty field) {
        return field.getMember().getAllAnnotations().annotations();
    }

    private static Stream<ValidationRule> validationRules(BeanProperty field) {
        ValidationRules container = field.getAnnotation(ValidationRules.class);
        return Stream.concat(
                Stream.ofNullable(field.getAnnotation(ValidationRule.class)),
                container == null ? Stream.empty() : Stream.of(container.value()));
    }

    /** Adds the constraint annotations to the schema of a field or of container elements. */
    void applyConstraints(JSONSchemaProps schema, Iterable<Annotation> annotations, SchemaPath schemaPath) {
        Constraints.of(annotations)
                .applyTo(schema, !schemaPath.isInsideCollection())
                .forEach(reason -> diagnostics.warning(
                        "%s: the API server cannot enforce a constraint, because %s", schemaPath, reason));
    }

    private boolean isRequired(BeanProperty field, JavaType owner, JSONSchemaProps schema) {
        if (schema.getDefault() != null) {
            return false;
        }
        Constraints constraints = Constraints.of(annotations(field));
        return deserializationCheck.requiresValue(field, owner)
                || constraints.requiresValue()
                || (field.getType().isPrimitive() && constraints.rejectsZero());
    }
}
