package io.davit.generator.crd;

import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the CEL validation rules that a class declares. */
final class CelRules {

    private CelRules() {}

    static void addToSchema(JSONSchemaProps schema, Stream<ValidationRule> annotations) {
        List<io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule> all =
                new ArrayList<>(schema.getXKubernetesValidations());
        annotations
                .map(CelRules::toSchemaRule)
                .filter(rule -> !all.contains(rule))
                .forEach(all::add);
        schema.setXKubernetesValidations(all);
    }

    private static io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule toSchemaRule(
            ValidationRule annotation) {
        return new io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule(
                emptyToNull(annotation.fieldPath()),
                emptyToNull(annotation.message()),
                emptyToNull(annotation.messageExpression()),
                annotation.optionalOldSelf() ? true : null,
                emptyToNull(annotation.reason()),
                annotation.value());
    }

    private static @Nullable String emptyToNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
