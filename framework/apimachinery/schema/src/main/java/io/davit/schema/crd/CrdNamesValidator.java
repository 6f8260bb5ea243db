package io.davit.schema.crd;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.name.Names;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/** Checks {@code spec.names} and {@code status.acceptedNames}. */
final class CrdNamesValidator {

    private CrdNamesValidator() {}

    static void validate(FieldPath path, JsonNode names, FieldErrors errors) {
        validateOptionalName(path.child("plural"), names.path("plural"), errors);
        validateOptionalName(path.child("singular"), names.path("singular"), errors);
        validateKind(path.child("kind"), names.path("kind"), errors);
        validateKind(path.child("listKind"), names.path("listKind"), errors);
        validateNameList(path.child("shortNames"), names.path("shortNames"), errors);
        String kind = names.path("kind").asString("");
        if (!kind.isEmpty() && kind.equals(names.path("listKind").asString(""))) {
            errors.invalid(path.child("listKind"), kind, "kind and listKind may not be the same");
        }
        validateNameList(path.child("categories"), names.path("categories"), errors);
    }

    private static void validateOptionalName(FieldPath path, JsonNode name, FieldErrors errors) {
        if (!name.asString("").isEmpty()) {
            validateDns1035Label(path, name.asString(""), errors);
        }
    }

    private static void validateNameList(FieldPath path, JsonNode names, FieldErrors errors) {
        for (int i = 0; i < names.size(); i++) {
            validateDns1035Label(path.index(i), names.path(i).asString(""), errors);
        }
    }

    private static void validateDns1035Label(FieldPath path, String name, FieldErrors errors) {
        List<String> problems = Names.dns1035Label(name);
        if (!problems.isEmpty()) {
            errors.invalid(path, name, String.join(",", problems));
        }
    }

    private static void validateKind(FieldPath path, JsonNode name, FieldErrors errors) {
        String kind = name.asString("");
        List<String> problems = Names.dns1035Label(kind.toLowerCase(Locale.ROOT));
        if (!kind.isEmpty() && !problems.isEmpty()) {
            errors.invalid(
                    path, kind, "may have mixed case, but should otherwise match: " + String.join(",", problems));
        }
    }
}
