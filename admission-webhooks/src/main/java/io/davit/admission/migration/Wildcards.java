package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates patterns in which {@code *} is any text and {@code ?} is any character. */
final class Wildcards {

    private static final Pattern PREFIX_OR_SUFFIX_GLOB_PATTERN = Pattern.compile("(\\*?)([^*?]+)(\\*?)");

    private Wildcards() {}

    static boolean containsWildcard(String pattern) {
        return pattern.contains("*") || pattern.contains("?");
    }

    static String matchesAnyExpr(String value, List<String> patterns) {
        return Cel.any(Stream.concat(
                        Stream.of(Cel.in(
                                value,
                                patterns.stream()
                                        .filter(each -> !containsWildcard(each))
                                        .toList())),
                        patterns.stream()
                                .filter(Wildcards::containsWildcard)
                                .map(each -> matchesWildcardExpr(value, each)))
                .toList());
    }

    static String matchesAnyExpr(CelValue value, List<String> patterns) {
        String text = value.constantString();
        return text == null
                ? matchesAnyExpr(value.cel(), patterns)
                : String.valueOf(
                        patterns.stream().anyMatch(each -> com.google.re2j.Pattern.matches(toRegex(each), text)));
    }

    /** Tests a string against a pattern that may be known only at run time. */
    static String matchesExpr(CelValue value, CelValue pattern) {
        String text = pattern.constantString();
        if (text != null) {
            return matchesAnyExpr(value, List.of(text));
        }
        if (!mayContainWildcard(pattern)) {
            return Cel.compare(value.cel(), "==", pattern.cel());
        }
        return Cel.call(
                value.cel(),
                "matches",
                "r'(?s)^\\Q' + " + Cel.parenthesizeIfNeeded(pattern.cel())
                        + ".replace(r'\\E', r'\\E\\\\E\\Q').replace('*', r'\\E.*\\Q').replace('?', r'\\E.\\Q') + r'\\E$'");
    }

    static boolean mayContainWildcard(CelValue term) {
        String text = term.constantString();
        return text == null ? term.kind() == Kind.STRING || term.kind() == Kind.ANY : containsWildcard(text);
    }

    private static String matchesWildcardExpr(String value, String pattern) {
        Matcher affix = PREFIX_OR_SUFFIX_GLOB_PATTERN.matcher(pattern);
        if (affix.matches()) {
            String function =
                    affix.group(1).isEmpty() ? "startsWith" : affix.group(3).isEmpty() ? "endsWith" : "contains";
            return Cel.call(value, function, Cel.stringLiteral(affix.group(2)));
        }
        return switch (pattern) {
            case "*" -> Cel.TRUE;
            case "?*", "*?" -> Cel.compare(value, "!=", "''");
            default -> Cel.call(value, "matches", Cel.stringLiteral(toRegex(pattern)));
        };
    }

    static String toRegex(String pattern) {
        return "(?s)^"
                + pattern.replaceAll("[\\\\.+()|\\[\\]{}^$]", "\\\\$0")
                        .replace("?", ".")
                        .replace("*", ".*") + "$";
    }
}
