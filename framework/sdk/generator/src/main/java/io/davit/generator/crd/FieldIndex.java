package io.davit.generator.crd;

import com.fasterxml.jackson.databind.BeanProperty;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.lang.annotation.Annotation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Indexes the fields of a version by path, to look up printer columns, scale paths and selectable fields. */
final class FieldIndex {

    private record Field(BeanProperty property, JSONSchemaProps schema) {}

    private final Map<String, Field> fieldsByPath = new LinkedHashMap<>();

    void add(String path, BeanProperty property, JSONSchemaProps schema) {
        fieldsByPath.put(path, new Field(property, schema));
    }

    /** Returns the path of the first field that has the annotation. */
    Optional<String> findAnnotatedPath(Class<? extends Annotation> annotation) {
        return fieldsByPath.entrySet().stream()
                .filter(field -> field.getValue().property().getAnnotation(annotation) != null)
                .map(Map.Entry::getKey)
                .min(Comparator.naturalOrder());
    }

    /** Returns all fields that have the annotation, sorted by path. */
    <A extends Annotation> Map<String, A> findAnnotated(Class<A> annotation) {
        Map<String, A> found = new java.util.TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        fieldsByPath.forEach((path, field) -> {
            A existing = field.property().getAnnotation(annotation);
            if (existing != null) {
                found.put(path, existing);
            }
        });
        return found;
    }

    JSONSchemaProps schemaAt(String path) {
        return java.util.Objects.requireNonNull(fieldsByPath.get(path)).schema();
    }
}
