package io.davit.kinds.codec;

import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * A successfully decoded request body.
 *
 * @param object the normalized object, with {@code apiVersion} and {@code kind}
 * @param kind the kind in the body, or the expected kind if the body omits it
 * @param strictErrors a message for each unknown or duplicate field in the order found, such as {@code unknown field
 *     "spec.foo"}
 */
public record DecodedObject(ObjectNode object, GroupVersionKind kind, List<String> strictErrors) {

    private static final String YAML_ERROR_PREFIX = "yaml: unmarshal errors:\n";

    public DecodedObject {
        strictErrors = List.copyOf(strictErrors);
    }

    /** Returns the problems formatted as {@code Warning} headers. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        for (String problem : strictErrors) {
            String text =
                    problem.startsWith(YAML_ERROR_PREFIX) ? problem.substring(YAML_ERROR_PREFIX.length()) : problem;
            text.lines().map(String::strip).forEach(warnings::add);
        }
        return warnings;
    }

    /**
     * Returns the error for {@code fieldValidation=Strict}, without the prefix that names the kind; empty if there are
     * no problems.
     */
    public String strictErrorMessage() {
        return strictErrors.isEmpty() ? "" : "strict decoding error: " + String.join(", ", strictErrors);
    }

    /** Rejects the body if it has problems, as {@code fieldValidation=Strict} requires. */
    public void requireNoStrictErrors() {
        if (!strictErrors.isEmpty()) {
            throw ApiException.badRequest(kind.kind() + " in version \"" + kind.version() + "\" cannot be handled as a "
                    + kind.kind() + ": " + strictErrorMessage());
        }
    }

    static String formatYamlErrors(List<String> lines) {
        return YAML_ERROR_PREFIX + "  " + String.join("\n  ", lines);
    }
}
