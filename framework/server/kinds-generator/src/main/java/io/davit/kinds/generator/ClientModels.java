package io.davit.kinds.generator;

import io.swagger.annotations.ApiModel;
import io.swagger.annotations.ApiModelProperty;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads descriptions and required fields from the model classes of the official Java client. */
final class ClientModels {

    private static final String MODELS_PACKAGE = "io.kubernetes.client.openapi.models.";

    /** A model class: its description, and its properties by JSON name. */
    record Model(String description, Map<String, Property> properties) {}

    record Property(String description, boolean required) {}

    private ClientModels() {}

    /** Returns the model class for an OpenAPI definition. */
    static Optional<Model> findByDefinition(String definition) {
        return candidateClassNames(definition).stream()
                .flatMap(name -> findByClassName(name).stream())
                .findFirst();
    }

    /**
     * Returns the candidate class names for a definition, most likely first. {@code io.k8s.api.core.v1.PodSpec} is
     * {@code V1PodSpec}; if two groups share a name, the group is a prefix, as in {@code CoreV1Event}.
     */
    static List<String> candidateClassNames(String definition) {
        String[] parts = definition.split("\\.");
        String name = parts[parts.length - 1];
        String version = capitalize(parts[parts.length - 2]);
        String group = capitalize(parts[parts.length - 3]);
        return List.of(group + version + name, version + name, version.equals("Version") ? "VersionInfo" : name);
    }

    private static Optional<Model> findByClassName(String simpleName) {
        try {
            return Optional.of(readModel(Class.forName(MODELS_PACKAGE + simpleName)));
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    private static Model readModel(Class<?> type) {
        ApiModel model = type.getAnnotation(ApiModel.class);
        Map<String, Property> properties = new HashMap<>();
        for (Method method : type.getDeclaredMethods()) {
            ApiModelProperty property = method.getAnnotation(ApiModelProperty.class);
            if (property != null) {
                properties.put(jsonName(type, method), new Property(unescape(property.value()), property.required()));
            }
        }
        return new Model(model == null ? "" : unescape(model.description()), properties);
    }

    /** Removes the escaping that keeps a description from ending a Java comment. */
    private static String unescape(String text) {
        return text.replace("/_*", "/*").replace("*_/", "*/");
    }

    /** Returns the name in the field's {@code SerializedName} constant, or else the name derived from the getter. */
    private static String jsonName(Class<?> type, Method getter) {
        String name = getter.getName().replaceFirst("^(get|is)", "");
        for (java.lang.reflect.Field field : type.getDeclaredFields()) {
            if (field.getName().equalsIgnoreCase(name)) {
                com.google.gson.annotations.SerializedName serialized =
                        field.getAnnotation(com.google.gson.annotations.SerializedName.class);
                if (serialized != null) {
                    return serialized.value();
                }
            }
        }
        return Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    private static String capitalize(String word) {
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }
}
