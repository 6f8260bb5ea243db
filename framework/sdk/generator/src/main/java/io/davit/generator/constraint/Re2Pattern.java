package io.davit.generator.constraint;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Translates Java regular expressions to those of the API server, which use RE2 syntax and are unanchored.
 *
 * @see <a href="https://github.com/google/re2/wiki/Syntax">RE2's syntax</a>
 */
final class Re2Pattern {

    private static final Map<String, String> FLAGS = Map.of("CASE_INSENSITIVE", "i", "MULTILINE", "m", "DOTALL", "s");

    private static final Set<String> POSIX = Set.of(
            "Lower", "Upper", "ASCII", "Alpha", "Digit", "Alnum", "Punct", "Graph", "Print", "Blank", "Cntrl", "XDigit",
            "Space");

    private final String source;
    private final StringBuilder output = new StringBuilder();
    private int at;
    private boolean inCharacterClass;

    private Re2Pattern(String source) {
        this.source = source;
    }

    /** Returns the limit that requires the entire string to match the expression. */
    static Limit fullMatch(String expression, Set<String> flags) {
        StringBuilder letters = new StringBuilder();
        for (String flag : flags) {
            if (!FLAGS.containsKey(flag)) {
                return new Limit.Unchecked("its regular expression engine (RE2) does not support the flag " + flag);
            }
            letters.append(FLAGS.get(flag));
        }
        try {
            String translated = new Re2Pattern(expression).translate();
            Pattern.compile(translated);
            return new Limit.Matches((letters.isEmpty() ? "" : "(?" + letters + ")") + anchor(translated, flags));
        } catch (PatternSyntaxException e) {
            return new Limit.Unchecked("its regular expression engine (RE2) does not support "
                    + (e.getPattern().isEmpty() ? e.getDescription() : e.getPattern()));
        }
    }

    private static String anchor(String expression, Set<String> flags) {
        if (flags.contains("MULTILINE")) {
            return "\\A(?:" + expression + ")\\z";
        }
        if (expression.indexOf('|') >= 0) {
            return "^(?:" + expression + ")$";
        }
        boolean hasEndAnchor = expression.endsWith("$") && !expression.endsWith("\\$");
        return (expression.startsWith("^") ? "" : "^") + expression + (hasEndAnchor ? "" : "$");
    }

    private String translate() {
        while (at < source.length()) {
            char next = source.charAt(at);
            switch (next) {
                case '\\' -> escape();
                case '[' -> {
                    if (inCharacterClass) {
                        throw new PatternSyntaxException("nested class", "[ inside of [ ]");
                    }
                    inCharacterClass = true;
                    copy(1);
                    copy(at < source.length() && source.charAt(at) == '^' ? 1 : 0);
                }
                case ']' -> {
                    inCharacterClass = false;
                    copy(1);
                }
                default -> {
                    if (inCharacterClass && source.startsWith("&&", at)) {
                        throw new PatternSyntaxException("intersection of classes", "&&");
                    }
                    copy(1);
                }
            }
        }
        return output.toString();
    }

    private void escape() {
        if (source.startsWith("\\u", at) && source.length() >= at + 6) {
            output.append("\\x{").append(source, at + 2, at + 6).append('}');
            at += 6;
            return;
        }
        int end = source.indexOf('}', at);
        if (source.startsWith("\\p{", at) && end > 0 && POSIX.contains(source.substring(at + 3, end))) {
            String name = "[:" + source.substring(at + 3, end).toLowerCase(Locale.ROOT) + ":]";
            output.append(inCharacterClass ? name : "[" + name + "]");
            at = end + 1;
            return;
        }
        copy(Math.min(2, source.length() - at));
    }

    private void copy(int length) {
        output.append(source, at, at + length);
        at += length;
    }
}
