package io.davit.docs.reference;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes tables, and turns Javadoc into Markdown. */
final class Markdown {

    private static final Pattern PRE_BLOCK_PATTERN = Pattern.compile("(?s)<pre>.*?</pre>");
    private static final Pattern LABELLED_LINK_PATTERN = Pattern.compile("\\{@link(?:plain)? [^\\s}]+ ([^}]+)}");
    private static final Pattern INLINE_CODE_PATTERN =
            Pattern.compile("\\{@(?:code|link|linkplain) #?((?:[^{}]|\\{[^{}]*})*)}");

    private Markdown() {}

    static String table(List<String> header, Stream<List<String>> rows) {
        String body = rows.map(Markdown::row).collect(Collectors.joining());
        return body.isEmpty() ? "" : row(header) + "|---".repeat(header.size()) + "|\n" + body + "\n";
    }

    private static String row(List<String> cells) {
        return cells.stream()
                .map(cell -> collapseWhitespace(cell).replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    static String code(Object text) {
        return text.toString().isEmpty() ? "" : "`" + text + "`";
    }

    /** Text in which no character is taken for Markdown. */
    static String escape(String text) {
        return collapseWhitespace(text).replaceAll("[*<\\[\\\\]", "\\\\$0");
    }

    /** The description in a Javadoc comment, without block tags and examples: the guide has examples that are compiled. */
    static String fromJavadoc(String javadoc) {
        String description = PRE_BLOCK_PATTERN.matcher(javadoc).replaceAll("").split("(?m)^\\s*@", 2)[0];
        return Stream.of(description.split("<p>"))
                .map(paragraph -> LABELLED_LINK_PATTERN
                        .matcher(collapseWhitespace(paragraph))
                        .replaceAll("$1"))
                .map(paragraph -> INLINE_CODE_PATTERN.matcher(paragraph).replaceAll("`$1`"))
                .collect(Collectors.joining("\n\n"));
    }

    private static String collapseWhitespace(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }
}
