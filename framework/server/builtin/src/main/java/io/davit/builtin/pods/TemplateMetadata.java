package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Labels;
import java.util.Locale;

/** Validates the labels and annotations of a template. */
public final class TemplateMetadata {

    private static final int MAX_ANNOTATIONS_BYTES = 256 * 1024;

    private TemplateMetadata() {}

    /** Checks that annotation keys are qualified names, ignoring case, and that the total size is within the limit. */
    public static void validateAnnotations(Field annotations, FieldValidator fieldValidator) {
        int size = 0;
        for (Field.Entry annotation : annotations.entries()) {
            for (String problem : Labels.key(annotation.key().toLowerCase(Locale.ROOT))) {
                fieldValidator.errors().invalid(annotations.path(), annotation.key(), problem);
            }
            size += annotation.key().length() + annotation.value().text().length();
        }
        if (size > MAX_ANNOTATIONS_BYTES) {
            fieldValidator.errors().tooLong(annotations.path(), MAX_ANNOTATIONS_BYTES);
        }
    }
}
