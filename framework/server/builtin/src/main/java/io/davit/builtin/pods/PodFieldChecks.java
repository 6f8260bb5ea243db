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
        if (number.number() < min || number.number() > max) {
            fieldValidator.errors().invalid(number.path(), number.number(), rangeMessage(min, max));
        }
    }

    /** Validates a user or group ID. */
    static void validateId(Field id, FieldValidator fieldValidator) {
        if (id.isPresent()) {
            validateRange(id, 0, Integer.MAX_VALUE, fieldValidator);
        }
    }

    /** Validates a file mode between 0 and 0777. */
    static void validateMode(Field mode, FieldValidator fieldValidator) {
        if (mode.isPresent() && (mode.number() < 0 || mode.number() > 0777)) {
            fieldValidator.invalid(mode, "must be a number between 0 and 0777 (octal), both inclusive");
        }
    }

    /** Requires one of the supported values if the field is set. */
    static void validateOneOfIfSet(Field text, FieldValidator fieldValidator, String... supported) {
        if (text.isPresent()) {
            fieldValidator.validateOneOf(text, supported);
        }
    }

    /** Requires one of the supported values. An empty string is reported as missing. */
    static void requireOneOf(Field text, FieldValidator fieldValidator, String... supported) {
        if (fieldValidator.requireNonEmpty(text)) {
            fieldValidator.validateOneOf(text, supported);
        }
    }

    static void forbidIfSet(Field field, String detail, FieldValidator fieldValidator) {
        if (field.isPresent()) {
            fieldValidator.forbidden(field, detail);
        }
    }

    static void validateRelative(Field field, FieldValidator fieldValidator) {
        validateRelative(field, field.text(), fieldValidator);
    }

    /** Requires a relative path without {@code ..} segments. */
    static void validateRelative(Field field, String path, FieldValidator fieldValidator) {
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

    /** Like {@link #validateRelative}, and rejects a leading {@code ..} prefix, which the kubelet reserves. */
    static void validateRelativeAndNotReserved(Field field, FieldValidator fieldValidator) {
        validateRelative(field, fieldValidator);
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
