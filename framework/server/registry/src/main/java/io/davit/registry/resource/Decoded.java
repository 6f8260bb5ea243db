package io.davit.registry.resource;

import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * A decoded object and its strict decoding errors: unknown and duplicate fields.
 *
 * @param warnings one message per error, for {@code fieldValidation=Warn}
 * @param strictError all errors in one message, for {@code fieldValidation=Strict}; empty if there are none
 */
public record Decoded(ObjectNode object, List<String> warnings, String strictError) {

    public static Decoded withoutErrors(ObjectNode object) {
        return new Decoded(object, List.of(), "");
    }

    /** Creates a result with errors such as {@code unknown field "spec.x"}. */
    public static Decoded of(ObjectNode object, List<String> problems) {
        String error = problems.isEmpty() ? "" : "strict decoding error: " + String.join(", ", problems);
        return new Decoded(object, problems, error);
    }
}
