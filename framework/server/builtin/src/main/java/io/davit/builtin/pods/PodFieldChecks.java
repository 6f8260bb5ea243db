package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Labels;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Field checks shared by the pod validators. */
final class PodFieldChecks {

    private PodFieldChecks() {}

    /** Returns the error message for a value outside this range. */
    static String rangeMessage(long min, long max) {
        return "must be between " + min + " and " + max + ", inclusive";
    }

    static void validateRange(Field number, long min, long max, FieldValidator fieldValidator) {
        if (number.longValue() < min || number.longValue() > max) {
            fieldValidator.errors().invalid(number.path(), number.longValue(), rangeMessage(min, max));
        }
    }

    /** Validates a user or group ID. */
    static void validateUserOrGroupId(Field id, FieldValidator fieldValidator) {
        if (id.isPresent()) {
            validateRange(id, 0, Integer.MAX_VALUE, fieldValidator);
        }
    }

    /** Validates a file mode between 0 and 0777. */
    static void validateFileMode(Field mode, FieldValidator fieldValidator) {
        if (mode.isPresent() && (mode.longValue() < 0 || mode.longValue() > 0777)) {
            fieldValidator.invalid(mode, "must be a number between 0 and 0777 (octal), both inclusive");
        }
    }

    /** Requires one of the supported values if the field is set. */
    static void validateOneOfIfSet(Field field, FieldValidator fieldValidator, String... supported) {
        if (field.isPresent()) {
            fieldValidator.validateOneOf(field, supported);
        }
    }

    /** Requires one of the supported values. An empty string is reported as missing. */
    static void requireOneOf(Field field, FieldValidator fieldValidator, String... supported) {
        if (fieldValidator.requireNonEmpty(field)) {
            fieldValidator.validateOneOf(field, supported);
        }
    }

    static void forbidIfSet(Field field, String detail, FieldValidator fieldValidator) {
        if (field.isPresent()) {
            fieldValidator.forbidden(field, detail);
        }
    }

    static void validateRelativePath(Field field, FieldValidator fieldValidator) {
        validateRelativePath(field, field.text(), fieldValidator);
    }

    /** Requires a relative path without {@code ..} segments. */
    static void validateRelativePath(Field field, String path, FieldValidator fieldValidator) {
        if (path.startsWith("/")) {
            fieldValidator.errors().invalid(field.path(), path, "must be a relative path");
        }
        validateNoBacksteps(field, path, fieldValidator);
    }

    static void validateNoBacksteps(Field field, String path, FieldValidator fieldValidator) {
        if (hasBacksteps(path)) {
            fieldValidator.errors().invalid(field.path(), path, "must not contain '..'");
        }
    }

    static boolean hasBacksteps(String path) {
        return Arrays.asList(path.split("/", -1)).contains("..");
    }

    /** Like {@link #validateRelativePath}, and rejects a leading {@code ..} prefix, which the kubelet reserves. */
    static void validateLocalNonReservedPath(Field field, FieldValidator fieldValidator) {
        validateRelativePath(field, fieldValidator);
        String path = field.text();
        if (path.startsWith("..") && !path.startsWith("../")) {
            fieldValidator.errors().invalid(field.path(), path, "must not start with '..'");
        }
    }

    /** Validates a qualified name. An empty string yields two errors. */
    static void validateQualifiedName(Field field, String name, FieldValidator fieldValidator) {
        Labels.key(name).forEach(problem -> fieldValidator.errors().invalid(field.path(), name, problem));
    }

    static boolean hasSurroundingWhitespace(String text) {
        return !text.equals(text.strip());
    }

    static boolean equalsBoolean(@Nullable JsonNode value, boolean expected) {
        return value != null && value.isBoolean() && value.booleanValue() == expected;
    }

    static final List<String> PULL_POLICIES = List.of("Always", "IfNotPresent", "Never");

    static void validatePullPolicy(Field policy, FieldValidator fieldValidator) {
        requireOneOf(policy, fieldValidator, PULL_POLICIES.toArray(String[]::new));
    }
}
