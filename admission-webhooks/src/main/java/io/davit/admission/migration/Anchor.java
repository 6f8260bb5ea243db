package io.davit.admission.migration;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A key of a Kyverno pattern or patch, such as {@code =(hostPath)}.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/validate/#anchors">Anchors</a>
 */
record Anchor(Type type, String field) {

    private static final Pattern ANCHOR_PATTERN = Pattern.compile("([+<=X^]?)\\((.+)\\)");

    enum Type {
        NONE,
        CONDITIONAL,
        GLOBAL,
        EQUALITY,
        NEGATION,
        EXISTENCE,
        ADD_IF_ABSENT
    }

    static Anchor parse(String key) {
        Matcher matcher = ANCHOR_PATTERN.matcher(key.strip());
        if (!matcher.matches()) {
            return new Anchor(Type.NONE, key);
        }
        Type type = switch (matcher.group(1)) {
            case "<" -> Type.GLOBAL;
            case "=" -> Type.EQUALITY;
            case "X" -> Type.NEGATION;
            case "^" -> Type.EXISTENCE;
            case "+" -> Type.ADD_IF_ABSENT;
            default -> Type.CONDITIONAL;
        };
        return new Anchor(type, matcher.group(2));
    }

    /** Returns whether a pattern has an anchor at any depth. */
    static boolean occursIn(JsonNode pattern) {
        return Stream.of(Type.values()).anyMatch(type -> type != Type.NONE && occursIn(pattern, type));
    }

    static boolean occursIn(JsonNode pattern, Type type) {
        return pattern.propertyNames().stream().anyMatch(key -> parse(key).type == type)
                || pattern.valueStream().anyMatch(each -> occursIn(each, type));
    }
}
