package io.davit.generator.crd;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Builds the schemas of fabric8's model classes for built-in Kubernetes types, such as a pod template.
 *
 * <p>These classes are all generated from one pattern, so their fields determine their JSON form. Jackson introspection
 * would load the builders of hundreds of classes and dominate the generation time.
 */
final class ModelClasses {

    /** The lists in a pod whose items {@code PodTemplates.merge} merges field by field. It replaces all other items. */
    private static final Set<String> MERGED_LISTS = Set.of(
            "containers[*]",
            "initContainers[*]",
            "ports[*]",
            "volumeMounts[*]",
            "volumeDevices[*]",
            "hostAliases[*]",
            "topologySpreadConstraints[*]");

    private final SchemaReader schemaReader;
    private final EmbeddedTypes embeddedTypes;
    private final Diagnostics diagnostics;
    private final Map<Variant, Map<String, JSONSchemaProps>> propertiesByVariant = new HashMap<>();
    private boolean hasWarned;

    private record Variant(Class<?> type, Optional<Boolean> strict, boolean writtenByUsers, boolean partial) {}

    ModelClasses(SchemaReader schemaReader, EmbeddedTypes embeddedTypes, Diagnostics diagnostics) {
        this.schemaReader = schemaReader;
        this.embeddedTypes = embeddedTypes;
        this.diagnostics = diagnostics;
    }

    static boolean isModelClass(Class<?> type) {
        return type.getName().startsWith("io.fabric8.")
                && KubernetesResource.class.isAssignableFrom(type)
                && type.isAnnotationPresent(JsonPropertyOrder.class)
                && !type.isAnnotationPresent(JsonSerialize.class);
    }

    JSONSchemaProps readSchema(Class<?> type, SchemaPath schemaPath) {
        embeddedTypes.add(schemaPath, type);
        Variant variant = new Variant(
                type,
                embeddedTypes.areStrictIn(schemaPath.kind()),
                schemaPath.isNonStatusField(),
                isPartial(schemaPath.enterType(type)));
        if (variant.strict().isEmpty() && variant.writtenByUsers()) {
            warnAboutMissingMarkers(type, schemaPath);
        }
        Optional<BuiltInMarkers> markers =
                variant.strict().orElse(false) ? BuiltInMarkers.find(type) : Optional.empty();
        if (!propertiesByVariant.containsKey(variant)) {
            Map<String, JSONSchemaProps> fields = readFields(type, schemaPath.enterType(type));
            markers.ifPresent(each -> each.applyToFields(fields));
            propertiesByVariant.put(variant, fields);
        }
        JSONSchemaProps schema = Schemas.object();
        schema.setProperties(propertiesByVariant.get(variant));
        markers.ifPresent(each -> each.applyTo(schema));
        if (variant.partial()) {
            schema.setRequired(List.of());
        }
        return schema;
    }

    /**
     * Returns whether an object is a part of a pod that an operator may merge into its own. It needs no field except its
     * list keys, because the operator supplies the others.
     */
    private static boolean isPartial(SchemaPath inside) {
        int depth = inside.enclosingTypes().reversed().indexOf(PodSpec.class);
        return depth >= 0
                && List.of(inside.path().split("\\.")).reversed().stream()
                        .limit(depth)
                        .allMatch(field -> !field.endsWith("]") || MERGED_LISTS.contains(field));
    }

    private void warnAboutMissingMarkers(Class<?> type, SchemaPath schemaPath) {
        if (!hasWarned
                && BuiltInMarkers.find(type)
                        .filter(BuiltInMarkers::restrictValues)
                        .isPresent()) {
            hasWarned = true;
            diagnostics.warning(
                    "%s: the CRD lacks the required fields and list keys of %s and other Kubernetes types; set the plugin's strictEmbeddedTypes to true to add them, or to false to keep the CRD as it is",
                    schemaPath, type.getSimpleName());
        }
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
