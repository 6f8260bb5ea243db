package io.davit.apiserver.request;

import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.error.Quoted;
import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;

/** Validation that the options of several verbs share, and the error for invalid options. */
final class OptionsValidation {

    static final String META_API_GROUP = "meta.k8s.io";

    private static final String DRY_RUN_ALL = "All";
    private static final int MAX_FIELD_MANAGER_LENGTH = 128;
    private static final Set<String> FIELD_VALIDATION_VALUES = Set.of("", "Ignore", "Strict", "Warn");

    private OptionsValidation() {}

    static void throwIfInvalid(String kind, FieldErrors errors) {
        if (!errors.isEmpty()) {
            throw ApiException.invalid(META_API_GROUP, kind, "", errors.causes());
        }
    }

    static void checkFieldManager(String manager, FieldErrors errors) {
        FieldPath path = FieldPath.of("fieldManager");
        if (manager.getBytes(StandardCharsets.UTF_8).length > MAX_FIELD_MANAGER_LENGTH) {
            errors.tooLong(path, MAX_FIELD_MANAGER_LENGTH);
        }
        int position = 0;
        for (int character : manager.codePoints().toArray()) {
            if (!Quoted.isPrinted(character)) {
                errors.invalid(
                        path, manager, String.format("invalid character U+%04X (at position %d)", character, position));
            }
            position += Character.toString(character).getBytes(StandardCharsets.UTF_8).length;
        }
    }

    static void checkDryRun(List<String> dryRun, FieldErrors errors) {
        if (!dryRun.stream().allMatch(DRY_RUN_ALL::equals)) {
            ArrayNode value = Json.array();
            dryRun.forEach(value::add);
            errors.notSupported(FieldPath.of("dryRun"), value, List.of(DRY_RUN_ALL));
        }
    }

    static void checkFieldValidation(String fieldValidation, FieldErrors errors) {
        if (!FIELD_VALIDATION_VALUES.contains(fieldValidation)) {
            errors.notSupported(
                    FieldPath.of("fieldValidation"), fieldValidation, List.of("", "Ignore", "Strict", "Warn"));
        }
    }
}
