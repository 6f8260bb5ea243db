package io.davit.admission.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the structure of CEL source text. Unlike a parser, it lets callers keep the author's layout and comments. */
final class CelSyntax {

    /** The limit of the CEL parser. It also stops a translation that grows exponentially. */
    private static final int MAX_LENGTH = 100_000;

    private static final Pattern STRING_OR_COMMENT_PATTERN =
            Pattern.compile("(?s)//[^\\n]*|'''.*?'''|\"\"\".*?\"\"\"|\\b[rR]'[^']*'|\\b[rR]\"[^\"]*\""
                    + "|'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"");
    private static final Pattern PRIMARY_PATTERN = Pattern.compile("-?[\\w.$()\\[\\]{}]+");
    private static final Pattern WORD_PATTERN = Pattern.compile("\\w+");
    private static final Pattern IDENTIFIER_PATTERN = Pattern.compile("(?<![\\w.])[A-Za-z_]\\w*");

    private CelSyntax() {}

    /** Returns text of the same length in which strings are replaced by {@code $}, and comments by {@code #}. */
    static String maskStringsAndComments(String source) {
        if (source.length() > MAX_LENGTH) {
            throw new NotConvertibleException("an expression would be longer than " + MAX_LENGTH + " characters");
        }
        return STRING_OR_COMMENT_PATTERN
                .matcher(source)
                .replaceAll(each -> (each.group().startsWith("//") ? "#" : "\\$")
                        .repeat(each.group().length()))
                .replace(".?", "..");
    }

    /** Like {@link #maskStringsAndComments}, but also replaces everything between brackets by {@code $}. */
    static String maskNestedContent(String source) {
        char[] text = maskStringsAndComments(source).toCharArray();
        int depth = 0;
        for (int i = 0; i < text.length; i++) {
            char each = text[i];
            if (")]}".indexOf(each) >= 0) {
                depth--;
            }
            if (depth > 0) {
                text[i] = '$';
            }
            if ("([{".indexOf(each) >= 0) {
                depth++;
            }
        }
        return new String(text);
    }

    static boolean hasComment(String source) {
        return source.contains("//") && maskNestedContent(source).contains("#");
    }

    static boolean isPrimaryExpression(String source) {
        return PRIMARY_PATTERN.matcher(maskNestedContent(source)).matches();
    }

    static boolean isConditional(String source) {
        return maskNestedContent(source).contains("?");
    }

    static boolean isLogicalExpression(String source) {
        return Stream.of("?", "&&", "||", "#").anyMatch(maskNestedContent(source)::contains);
    }

    /** Returns the operands of {@code &&} or {@code ||} if that is the outermost operator, and otherwise the source. */
    static List<String> splitOperands(String source, String operator) {
        String outline = maskNestedContent(source);
        if (outline.contains("?") || outline.contains("#") || (operator.equals("&&") && outline.contains("||"))) {
            return List.of(source);
        }
        return split(source, operator).stream().map(CelSyntax::stripParentheses).toList();
    }

    /** Splits at the separators that are outside brackets and strings. */
    static List<String> split(String source, String separator) {
        String outline = maskNestedContent(source);
        List<String> parts = new ArrayList<>();
        int start = 0;
        for (int end = outline.indexOf(separator); end >= 0; end = outline.indexOf(separator, start)) {
            parts.add(source.substring(start, end).strip());
            start = end + separator.length();
        }
        parts.add(source.substring(start).strip());
        return parts;
    }

    static String stripParentheses(String source) {
        return source.startsWith("(") && maskNestedContent(source).indexOf(')') == source.length() - 1
                ? source.substring(1, source.length() - 1)
                : source;
    }

    /** Returns whether the name occurs as a variable or function. */
    static boolean usesIdentifier(String source, String name) {
        return source.contains(name)
                && IDENTIFIER_PATTERN
                        .matcher(maskStringsAndComments(source))
                        .results()
                        .anyMatch(each -> each.group().equals(name));
    }

    /** Returns whether all words of a field's name occur, in strings or elsewhere. */
    static boolean mentionsField(String source, String field) {
        return extractWords(source).containsAll(extractWords(field));
    }

    private static Set<String> extractWords(String text) {
        return WORD_PATTERN.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }
}
