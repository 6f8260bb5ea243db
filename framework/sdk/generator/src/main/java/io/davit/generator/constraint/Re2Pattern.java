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

    private static final Map<String, String> FLAG_LETTERS =
            Map.of("CASE_INSENSITIVE", "i", "MULTILINE", "m", "DOTALL", "s");

    private static final Set<String> POSIX_CLASSES = Set.of(
            "Lower", "Upper", "ASCII", "Alpha", "Digit", "Alnum", "Punct", "Graph", "Print", "Blank", "Cntrl", "XDigit",
            "Space");

    private final String source;
    private final StringBuilder output = new StringBuilder();
    private int position;
    private boolean inCharacterClass;

    private Re2Pattern(String source) {
        this.source = source;
    }

    /** Returns the limit that requires the entire string to match the expression. */
    static Limit toFullMatchLimit(String expression, Set<String> flags) {
        StringBuilder letters = new StringBuilder();
        for (String flag : flags) {
            if (!FLAG_LETTERS.containsKey(flag)) {
                return new Limit.Unenforceable("its regular expression engine (RE2) does not support the flag " + flag);
            }
            letters.append(FLAG_LETTERS.get(flag));
        }
        try {
            String translated = new Re2Pattern(expression).translate();
            Pattern.compile(translated);
            return new Limit.RegexMatch((letters.isEmpty() ? "" : "(?" + letters + ")") + anchor(translated, flags));
        } catch (PatternSyntaxException e) {
            return new Limit.Unenforceable("its regular expression engine (RE2) does not support "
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
        while (position < source.length()) {
            char next = source.charAt(position);
            switch (next) {
                case '\\' -> translateEscape();
                case '[' -> {
                    if (inCharacterClass) {
                        throw new PatternSyntaxException("nested class", "[ inside of [ ]");
                    }
                    inCharacterClass = true;
                    copyToOutput(1);
                    copyToOutput(position < source.length() && source.charAt(position) == '^' ? 1 : 0);
                }
                case ']' -> {
                    inCharacterClass = false;
                    copyToOutput(1);
                }
                default -> {
                    if (inCharacterClass && source.startsWith("&&", position)) {
                        throw new PatternSyntaxException("intersection of classes", "&&");
                    }
                    copyToOutput(1);
                }
            }
        }
        return output.toString();
    }

    private void translateEscape() {
        if (source.startsWith("\\u", position) && source.length() >= position + 6) {
            output.append("\\x{").append(source, position + 2, position + 6).append('}');
            position += 6;
            return;
        }
        int end = source.indexOf('}', position);
        if (source.startsWith("\\p{", position)
                && end > 0
                && POSIX_CLASSES.contains(source.substring(position + 3, end))) {
            String name = "[:" + source.substring(position + 3, end).toLowerCase(Locale.ROOT) + ":]";
            output.append(inCharacterClass ? name : "[" + name + "]");
            position = end + 1;
            return;
        }
        copyToOutput(Math.min(2, source.length() - position));
    }

    private void copyToOutput(int length) {
        output.append(source, position, position + length);
        position += length;
    }
}
