package io.davit.generator.crd;

import java.util.List;
import java.util.function.Consumer;

/**
 * Where what is wrong with classes is told.
 *
 * @param mistakes what makes a definition impossible
 * @param warnings is told what a server will not check
 */
@SuppressWarnings("AnnotateFormatMethod")
record Complaints(List<String> mistakes, Consumer<String> warnings) {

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
