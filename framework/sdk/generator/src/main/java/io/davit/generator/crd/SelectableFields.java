package io.davit.generator.crd;

import io.fabric8.crd.generator.annotation.AdditionalSelectableField;
import io.fabric8.crd.generator.annotation.SelectableField;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Builds the fields that {@code kubectl get --field-selector} supports in addition to name and namespace. */
final class SelectableFields {

    private SelectableFields() {}

    static List<io.fabric8.kubernetes.api.model.apiextensions.v1.SelectableField> read(
            Class<?> kind, FieldIndex fieldIndex) {
        return Stream.concat(
                        Arrays.stream(kind.getAnnotationsByType(AdditionalSelectableField.class))
                                .map(AdditionalSelectableField::jsonPath),
                        fieldIndex.findAnnotated(SelectableField.class).keySet().stream())
                .distinct()
                .sorted()
                .map(io.fabric8.kubernetes.api.model.apiextensions.v1.SelectableField::new)
                .toList();
    }
}
