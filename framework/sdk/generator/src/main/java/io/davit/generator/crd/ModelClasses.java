package io.davit.generator.crd;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the schemas of fabric8's model classes for built-in Kubernetes types, such as a pod template.
 *
 * <p>These classes are all generated from one pattern, so their fields determine their JSON form. Jackson introspection
 * would load the builders of hundreds of classes and dominate the generation time.
 */
final class ModelClasses {

    private final SchemaReader schemaReader;
    private final Map<Class<?>, Map<String, JSONSchemaProps>> propertiesByClass = new HashMap<>();

    ModelClasses(SchemaReader schemaReader) {
        this.schemaReader = schemaReader;
    }

    static boolean isModelClass(Class<?> type) {
        return type.getName().startsWith("io.fabric8.")
                && KubernetesResource.class.isAssignableFrom(type)
                && type.isAnnotationPresent(JsonPropertyOrder.class)
                && !type.isAnnotationPresent(JsonSerialize.class);
    }

    JSONSchemaProps readSchema(Class<?> type, SchemaPath schemaPath) {
        JSONSchemaProps schema = Schemas.object();
        Map<String, JSONSchemaProps> cached = propertiesByClass.get(type);
        if (cached == null) {
            cached = readFields(type, schemaPath.enterType(type));
            propertiesByClass.put(type, cached);
        }
        schema.setProperties(cached);
        return schema;
    }

    private Map<String, JSONSchemaProps> readFields(Class<?> type, SchemaPath schemaPath) {
        Map<String, JSONSchemaProps> fields = new TreeMap<>();
        for (Field field : type.getDeclaredFields()) {
            JsonProperty annotation = field.getAnnotation(JsonProperty.class);
            if (annotation != null) {
                DeclaredType declaredType = new DeclaredType(
                        TypeFactory.defaultInstance().constructType(field.getGenericType()), field.getAnnotatedType());
                fields.put(annotation.value(), schemaReader.read(declaredType, schemaPath.field(annotation.value())));
            }
        }
        if (type == ObjectMeta.class) {
            // Go serializes it as null in templates, and many manifests contain that.
            fields.getOrDefault("creationTimestamp", Schemas.string()).setNullable(true);
        }
        return fields;
    }
}
