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
    private static final int MAX_SIGNER_NAME_LENGTH = 571;

    private SignerNames() {}

    public static void validateSignerName(Field signer, FieldValidator fieldValidator) {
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
        validateDnsLabels(signer, parts[0], Names::dns1123Label, fieldValidator);
        if (parts[0].indexOf('.') < 0) {
            fieldValidator
                    .errors()
                    .invalid(
                            signer.path(), parts[0], "should be a domain with at least two segments separated by dots");
        }
        validateDnsLabels(signer, parts[1], Names::dns1123Subdomain, fieldValidator);
        if (name.length() > MAX_SIGNER_NAME_LENGTH) {
            fieldValidator.errors().tooLong(signer.path(), MAX_SIGNER_NAME_LENGTH);
        }
    }

    /** Reports the first invalid label. */
    private static void validateDnsLabels(
            Field signer, String part, Function<String, List<String>> labelValidator, FieldValidator fieldValidator) {
        for (String label : part.split("\\.", -1)) {
            List<String> problems = labelValidator.apply(label);
            problems.forEach(each -> fieldValidator
                    .errors()
                    .invalid(signer.path(), part, "validating label " + Json.quote(label) + ": " + each));
            if (!problems.isEmpty()) {
                return;
            }
        }
    }
}
