package io.davit.generator.constraint;

import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;

/**
 * The attributes of an annotation. Constraints are matched by name, so that Jakarta Validation remains an optional
 * dependency.
 *
 * @param type the annotation type
 */
record AnnotationAttributes(Class<? extends Annotation> type, Map<String, Object> values) {

    static AnnotationAttributes of(Annotation annotation) {
        Map<String, Object> values = new TreeMap<>();
        for (Method attribute : annotation.annotationType().getDeclaredMethods()) {
            values.put(attribute.getName(), readAttribute(annotation, attribute));
        }
        return new AnnotationAttributes(annotation.annotationType(), values);
    }

    private static Object readAttribute(Annotation annotation, Method attribute) {
        try {
            attribute.setAccessible(true);
            return attribute.invoke(annotation);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("cannot read " + annotation, e);
        }
    }

    AnnotationAttributes with(String name, Object value) {
        Map<String, Object> changed = new TreeMap<>(values);
        changed.put(name, value);
        return new AnnotationAttributes(type, changed);
    }

    String getString(String name) {
        return String.valueOf(values.get(name));
    }

    long getLong(String name) {
        return values.get(name) instanceof Number number ? number.longValue() : 0;
    }

    BigDecimal getDecimal(String name) {
        return new BigDecimal(getString(name));
    }

    boolean isTrue(String name) {
        return !Boolean.FALSE.equals(values.get(name));
    }
}
