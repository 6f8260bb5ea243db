package io.davit.generator.crd;

import java.util.List;
import java.util.function.Consumer;

/**
 * Collects errors and warnings about the classes.
 *
 * @param mistakes errors that prevent generating a CRD
 * @param warnings receives what the API server cannot validate
 */
@SuppressWarnings("AnnotateFormatMethod")
record Diagnostics(List<String> mistakes, Consumer<String> warnings) {

    void mistake(String message, Object... arguments) {
        String text = message.formatted(arguments);
        if (!mistakes.contains(text)) {
            mistakes.add(text);
        }
    }

    void warning(String message, Object... arguments) {
        warnings.accept(message.formatted(arguments));
    }
}
