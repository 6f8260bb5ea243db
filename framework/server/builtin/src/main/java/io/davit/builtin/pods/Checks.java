package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.Rules;
import io.davit.model.name.Labels;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Field checks shared by the pod validators. */
final class Checks {

    private Checks() {}

    /** Returns the error message for a value outside this range. */
    static String between(long least, long most) {
        return "must be between " + least + " and " + most + ", inclusive";
    }

    static void inRange(Field number, long least, long most, Rules rules) {
        if (number.number() < least || number.number() > most) {
            rules.errors().invalid(number.path(), number.number(), between(least, most));
        }
    }

    /** Validates a user or group ID. */
    static void id(Field id, Rules rules) {
        if (id.isPresent()) {
            inRange(id, 0, Integer.MAX_VALUE, rules);
        }
    }

    /** Validates a file mode between 0 and 0777. */
    static void mode(Field mode, Rules rules) {
        if (mode.isPresent() && (mode.number() < 0 || mode.number() > 0777)) {
            rules.invalid(mode, "must be a number between 0 and 0777 (octal), both inclusive");
        }
    }

    /** Requires one of the supported values if the field is set. */
    static void oneOfIfSet(Field text, Rules rules, String... supported) {
        if (text.isPresent()) {
            rules.oneOf(text, supported);
        }
    }

    /** Requires one of the supported values. An empty string is reported as missing. */
    static void neededOneOf(Field text, Rules rules, String... supported) {
        if (rules.needed(text)) {
            rules.oneOf(text, supported);
        }
    }

    static void forbidIfSet(Field field, String detail, Rules rules) {
        if (field.isPresent()) {
            rules.forbidden(field, detail);
        }
    }

    static void relative(Field place, Rules rules) {
        relative(place, place.text(), rules);
    }

    /** Requires a relative path without {@code ..} segments. */
    static void relative(Field place, String path, Rules rules) {
        if (path.startsWith("/")) {
            rules.errors().invalid(place.path(), path, "must be a relative path");
        }
        noBacksteps(place, path, rules);
    }

    static void noBacksteps(Field place, String path, Rules rules) {
        if (hasBacksteps(path)) {
            rules.errors().invalid(place.path(), path, "must not contain '..'");
        }
    }

    static boolean hasBacksteps(String path) {
        return Arrays.asList(path.split("/", -1)).contains("..");
    }

    /** Like {@link #relative}, and rejects a leading {@code ..} prefix, which the kubelet reserves. */
    static void relativeAndNotReserved(Field place, Rules rules) {
        relative(place, rules);
        String path = place.text();
        if (path.startsWith("..") && !path.startsWith("../")) {
            rules.errors().invalid(place.path(), path, "must not start with '..'");
        }
    }

    /** Validates a qualified name. An empty string yields two errors. */
    static void qualifiedName(Field place, String name, Rules rules) {
        Labels.key(name).forEach(wrong -> rules.errors().invalid(place.path(), name, wrong));
    }

    static boolean isBlankPadded(String text) {
        return !text.equals(text.strip());
    }

    static boolean is(@Nullable JsonNode value, boolean expected) {
        return value != null && value.isBoolean() && value.booleanValue() == expected;
    }

    static final List<String> PULL_POLICIES = List.of("Always", "IfNotPresent", "Never");

    static void pullPolicy(Field policy, Rules rules) {
        neededOneOf(policy, rules, PULL_POLICIES.toArray(String[]::new));
    }
}
