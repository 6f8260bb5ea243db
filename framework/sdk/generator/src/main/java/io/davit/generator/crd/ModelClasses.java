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
 * Describes fabric8's classes of Kubernetes' own types, such as a pod template.
 *
 * <p>All are generated after one pattern, so that their fields alone tell their form. To ask Jackson would load the builders of hundreds of
 * classes, which takes longer than all the rest.
 */
final class ModelClasses {

    private final SchemaReader schemas;
    private final Map<Class<?>, Map<String, JSONSchemaProps>> read = new HashMap<>();

    ModelClasses(SchemaReader schemas) {
        this.schemas = schemas;
    }

    static boolean contain(Class<?> type) {
        return type.getName().startsWith("io.fabric8.")
                && KubernetesResource.class.isAssignableFrom(type)
                && type.isAnnotationPresent(JsonPropertyOrder.class)
                && !type.isAnnotationPresent(JsonSerialize.class);
    }

    JSONSchemaProps schema(Class<?> type, Place place) {
        JSONSchemaProps schema = Schemas.object();
        Map<String, JSONSchemaProps> known = read.get(type);
        if (known == null) {
            known = fields(type, place.inside(type));
            read.put(type, known);
        }
        schema.setProperties(known);
        return schema;
    }

    private Map<String, JSONSchemaProps> fields(Class<?> type, Place place) {
        Map<String, JSONSchemaProps> fields = new TreeMap<>();
        for (Field field : type.getDeclaredFields()) {
            JsonProperty named = field.getAnnotation(JsonProperty.class);
            if (named != null) {
                Written written = new Written(
                        TypeFactory.defaultInstance().constructType(field.getGenericType()), field.getAnnotatedType());
                fields.put(named.value(), schemas.read(written, place.field(named.value())));
            }
        }
        if (type == ObjectMeta.class) {
            // Go writes it as null in templates, and many a manifest has it so.
            fields.getOrDefault("creationTimestamp", Schemas.string()).setNullable(true);
        }
        return fields;
    }
}
