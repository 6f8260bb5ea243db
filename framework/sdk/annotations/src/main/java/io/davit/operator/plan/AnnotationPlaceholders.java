package io.davit.operator.plan;

import java.lang.annotation.Annotation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ObjectUtils;

/**
 * Resolves property placeholders in the selectors and intervals of annotations. The other attributes identify objects
 * or determine RBAC rules, so they must be the same in every installation.
 *
 * @param resolver null at build time, when the properties are unknown
 */
record AnnotationPlaceholders(@Nullable UnaryOperator<String> resolver, List<String> errors) {

    private static final Set<String> INTERVAL_ATTRIBUTES = Set.of("every", "timeout", "deadline");

    /** Stands for an interval that is validated at startup. */
    private static final String BUILD_TIME_DUMMY_INTERVAL = "1m";

    /** @param location the annotated element, for messages */
    @SuppressWarnings("unchecked")
    <A extends Annotation> A resolve(A annotation, String location) {
        if (!annotation.toString().contains("${")) {
            return annotation;
        }
        Map<String, Object> attributes = new HashMap<>(AnnotationUtils.getAnnotationAttributes(annotation));
        attributes.replaceAll((name, value) ->
                ObjectUtils.nullSafeToString(value).contains("${") ? resolve(name, value, location) : value);
        return (A) AnnotationUtils.synthesizeAnnotation(attributes, annotation.annotationType(), null);
    }

    private Object resolve(String attribute, Object value, String location) {
        if (!attribute.equals("selector") && !INTERVAL_ATTRIBUTES.contains(attribute)) {
            errors.add("%s: %s must be a constant; only selectors and intervals can have placeholders"
                    .formatted(location, attribute));
        } else if (resolver != null) {
            try {
                return resolver.apply((String) value);
            } catch (IllegalArgumentException e) {
                errors.add("%s: %s: %s".formatted(location, attribute, e.getMessage()));
            }
        }
        return INTERVAL_ATTRIBUTES.contains(attribute) ? BUILD_TIME_DUMMY_INTERVAL : value;
    }
}
