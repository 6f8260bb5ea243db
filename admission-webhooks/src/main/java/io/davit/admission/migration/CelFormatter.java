package io.davit.admission.migration;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Breaks a generated CEL expression into indented lines. */
final class CelFormatter {

    private static final int MAX_LINE_WIDTH = 110;
    private static final String INDENT = "  ";
    private static final Pattern BRACKETS_PATTERN = Pattern.compile("[(\\[{](\\$+)");
    private static final Pattern LOOP_VARIABLES_PATTERN = Pattern.compile("(\\w+, ){0,2}");

    private CelFormatter() {}

    static String format(String expression) {
        return expression.contains("\n") || expression.contains("// ") ? expression : wrap(expression, "");
    }

    private static String wrap(String source, String indent) {
        if (indent.length() + source.length() <= MAX_LINE_WIDTH) {
            return source;
        }
        String outline = CelSyntax.maskNestedContent(source);
        String inner = indent + INDENT;
        int questionMark = outline.indexOf(" ? ");
        int colon = outline.indexOf(" : ");
        if (questionMark >= 0 && colon > questionMark && !outline.contains(",")) {
            return wrap(source.substring(0, questionMark), indent)
                    + "\n" + inner + "? " + wrap(source.substring(questionMark + 3, colon), inner + INDENT)
                    + "\n" + inner + ": " + wrap(source.substring(colon + 3), inner + INDENT);
        }
        for (String separator : List.of(",", " ||", " &&", " +")) {
            if (outline.contains(separator)) {
                return CelSyntax.split(source, separator).stream()
                        .map(each -> wrap(each, indent))
                        .collect(Collectors.joining(separator + "\n" + indent));
            }
        }
        return BRACKETS_PATTERN
                .matcher(outline)
                .results()
                .filter(each -> each.group().length() > MAX_LINE_WIDTH / 5)
                .max(Comparator.comparingInt(each -> each.group().length()))
                .map(each -> wrapBrackets(source, each.start(1), each.end(1), indent))
                .orElse(source);
    }

    /** Moves the content of a pair of brackets to its own lines. */
    private static String wrapBrackets(String source, int start, int end, String indent) {
        if (start == 1) {
            return source.charAt(0) + wrap(source.substring(1, end), indent + " ") + wrapRemainder(source, end, indent);
        }
        Matcher variables = LOOP_VARIABLES_PATTERN.matcher(source).region(start, end);
        int body = variables.lookingAt() ? variables.end() : start;
        return wrap(source.substring(0, start - 1), indent)
                + source.substring(start - 1, body).stripTrailing() + "\n" + indent + INDENT
                + wrap(source.substring(body, end), indent + INDENT) + wrapRemainder(source, end, indent);
    }

    private static String wrapRemainder(String source, int end, String indent) {
        if (source.length() - end < MAX_LINE_WIDTH / 4) {
            return source.substring(end);
        }
        return "\n" + indent + source.charAt(end) + wrap(source.substring(end + 1), indent);
    }
}
