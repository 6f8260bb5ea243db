package io.davit.hpa.prometheus;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Limits the age of the samples that a PromQL query selects. Not all servers have a parameter for that.
 *
 * <p>Each instant vector selector {@code x} becomes {@code (last_over_time(x[60s]) and x)}. The first operand drops old
 * samples, and the second drops series that are marked as stale.
 *
 * @see <a href="https://prometheus.io/docs/prometheus/latest/querying/basics/#staleness">Staleness</a>
 */
final class PromQl {

    private static final String STRING_REGEX = "\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'|`[^`]*+`";
    private static final String COMMENT_REGEX = "#[^\\n]*+";

    /** Label matchers and ranges are single tokens. Whitespace is skipped. */
    private static final Pattern TOKEN_PATTERN = Pattern.compile(String.join(
            "|",
            COMMENT_REGEX,
            STRING_REGEX,
            "\\{(?:" + STRING_REGEX + "|" + COMMENT_REGEX + "|[^}])*+}",
            "\\[[^\\]]*+]",
            "[0-9.]++[eE][-+][0-9]++",
            "[\\w:.]++",
            "\\S"));

    private static final Set<String> KEYWORDS =
            Set.of("and", "or", "unless", "atan2", "bool", "offset", "inf", "nan", "anchored", "smoothed");
    private static final Set<String> LABEL_LIST_KEYWORDS =
            Set.of("by", "without", "on", "ignoring", "group_left", "group_right");

    /** Functions that inspect the selector itself, not only its values. */
    private static final Set<String> SELECTOR_FUNCTIONS = Set.of("timestamp", "absent");

    private final String query;
    private final List<MatchResult> tokens;

    private PromQl(String query) {
        this.query = query;
        this.tokens = TOKEN_PATTERN
                .matcher(query)
                .results()
                .filter(token -> !token.group().startsWith("#"))
                .toList();
    }

    static String withMaxAge(String query, Duration maxAge) {
        return new PromQl(query).rewrite("[" + maxAge.toMillis() + "ms]");
    }

    private String rewrite(String range) {
        StringBuilder result = new StringBuilder();
        int copied = 0;
        int next = 0;
        while (next < tokens.size()) {
            int first = next;
            if (LABEL_LIST_KEYWORDS.contains(lowerCaseTokenAt(first))) {
                next = lowerCaseTokenAt(first + 1).equals("(") ? indexAfterParenthesis(first + 1) : first + 1;
            } else if (!startsSelector(first)) {
                next++;
            } else {
                int modifiers = !lowerCaseTokenAt(first).startsWith("{")
                                && lowerCaseTokenAt(first + 1).startsWith("{")
                        ? first + 2
                        : first + 1;
                next = indexAfterModifiers(modifiers);
                boolean isInspected = lowerCaseTokenAt(first - 1).equals("(")
                        && SELECTOR_FUNCTIONS.contains(lowerCaseTokenAt(first - 2));
                if (!lowerCaseTokenAt(modifiers).startsWith("[") && !isInspected) {
                    int start = tokens.get(first).start();
                    int middle = tokens.get(modifiers - 1).end();
                    int end = tokens.get(next - 1).end();
                    result.append(query, copied, start)
                            .append("(last_over_time(%s%s%s) and %s)"
                                    .formatted(
                                            query.substring(start, middle),
                                            range,
                                            query.substring(middle, end),
                                            query.substring(start, end)));
                    copied = end;
                }
            }
        }
        return result.append(query, copied, query.length()).toString();
    }

    private boolean startsSelector(int at) {
        char first = lowerCaseTokenAt(at).charAt(0);
        boolean isCall = Set.of("(", "by", "without").contains(lowerCaseTokenAt(at + 1));
        return first == '{'
                || ((Character.isLetter(first) || first == '_' || first == ':')
                        && !KEYWORDS.contains(lowerCaseTokenAt(at))
                        && !isCall);
    }

    /** Skips modifiers such as {@code offset -5m} and {@code @ end()}. */
    private int indexAfterModifiers(int from) {
        int at = from;
        while (lowerCaseTokenAt(at).equals("offset") || lowerCaseTokenAt(at).equals("@")) {
            at += lowerCaseTokenAt(at + 1).equals("-")
                            || lowerCaseTokenAt(at + 1).equals("+")
                    ? 2
                    : 1;
            at += lowerCaseTokenAt(at).equals("(") ? 0 : 1;
            at = lowerCaseTokenAt(at).equals("(") ? indexAfterParenthesis(at) : at;
        }
        return Math.min(at, tokens.size());
    }

    private int indexAfterParenthesis(int open) {
        int at = open;
        int depth = 0;
        do {
            depth += lowerCaseTokenAt(at).equals("(") ? 1 : lowerCaseTokenAt(at).equals(")") ? -1 : 0;
            at++;
        } while (depth > 0 && at < tokens.size());
        return at;
    }

    /** Returns the token in lower case, because keywords ignore case; empty beyond either end. */
    private String lowerCaseTokenAt(int at) {
        return at < 0 || at >= tokens.size() ? "" : tokens.get(at).group().toLowerCase(Locale.ROOT);
    }
}
