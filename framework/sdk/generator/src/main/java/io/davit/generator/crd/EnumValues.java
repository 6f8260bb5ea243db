package io.davit.generator.crd;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JavaType;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/** Omits the enum constants that are excluded from JSON. */
final class EnumValues {

    private EnumValues() {}

    static Set<String> withoutIgnored(JavaType type, Set<String> values) {
        Set<String> ignored = Arrays.stream(type.getRawClass().getFields())
                .filter(field -> field.isEnumConstant() && field.isAnnotationPresent(JsonIgnore.class))
                .map(EnumValues::jsonName)
                .collect(Collectors.toSet());
        return values.stream().filter(value -> !ignored.contains(value)).collect(Collectors.toSet());
    }

    private static String jsonName(Field constant) {
        JsonProperty property = constant.getAnnotation(JsonProperty.class);
        return property == null || property.value().isEmpty() ? constant.getName() : property.value();
    }
}
