package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import java.util.List;
import java.util.function.Function;

/** Validates certificate signer names: a domain of at least two labels, a slash, and a path. */
public final class SignerNames {

    private static final int MAX_DOMAIN_LENGTH = 253;
    private static final int MAX_PATH_LENGTH = 571;

    private SignerNames() {}

    public static void check(Field signer, FieldValidator fieldValidator) {
        String name = signer.text();
        if (name.isEmpty()) {
            fieldValidator.required(signer);
            return;
        }
        String[] parts = name.split("/", -1);
        if (parts.length != 2) {
            fieldValidator.invalid(
                    signer, "must be a fully qualified domain and path of the form 'example.com/signer-name'");
            return;
        }
        if (parts[0].length() > MAX_DOMAIN_LENGTH) {
            fieldValidator.errors().tooLong(signer.path(), MAX_DOMAIN_LENGTH);
        }
        checkLabels(signer, parts[0], Names::dns1123Label, fieldValidator);
        if (parts[0].indexOf('.') < 0) {
            fieldValidator
                    .errors()
                    .invalid(
                            signer.path(), parts[0], "should be a domain with at least two segments separated by dots");
        }
        checkLabels(signer, parts[1], Names::dns1123Subdomain, fieldValidator);
        if (name.length() > MAX_PATH_LENGTH) {
            fieldValidator.errors().tooLong(signer.path(), MAX_PATH_LENGTH);
        }
    }

    /** Reports the first invalid label. */
    private static void checkLabels(
            Field signer, String part, Function<String, List<String>> check, FieldValidator fieldValidator) {
        for (String label : part.split("\\.", -1)) {
            List<String> problems = check.apply(label);
            problems.forEach(each -> fieldValidator
                    .errors()
                    .invalid(signer.path(), part, "validating label " + Json.quote(label) + ": " + each));
            if (!problems.isEmpty()) {
                return;
            }
        }
    }
}
