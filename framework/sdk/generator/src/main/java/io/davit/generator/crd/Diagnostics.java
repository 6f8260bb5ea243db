package io.davit.generator.crd;

import java.util.List;
import java.util.function.Consumer;

/**
 * Collects errors and warnings about the classes.
 *
 * @param errors errors that prevent generating a CRD
 * @param warnings receives what the API server cannot validate
 */
@SuppressWarnings("AnnotateFormatMethod")
record Diagnostics(List<String> errors, Consumer<String> warnings) {

    void error(String message, Object... arguments) {
        String text = message.formatted(arguments);
        if (!errors.contains(text)) {
            errors.add(text);
        }
    }

    void warning(String message, Object... arguments) {
        warnings.accept(message.formatted(arguments));
    }
}
