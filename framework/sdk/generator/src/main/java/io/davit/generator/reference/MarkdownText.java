package io.davit.generator.reference;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes tables, code and plain text in Markdown. */
public final class MarkdownText {
    private MarkdownText() {}

    /** Returns nothing for a table without rows. */
    public static String table(List<String> header, Stream<List<String>> rows) {
        String body = rows.map(MarkdownText::row).collect(Collectors.joining());
        return body.isEmpty() ? "" : row(header) + "|---".repeat(header.size()) + "|\n" + body + "\n";
    }

    private static String row(List<String> cells) {
        return cells.stream()
                .map(cell -> collapseWhitespace(cell).replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    public static String code(Object value) {
        String text = value.toString();
        String fence = "`";
        while (text.contains(fence)) {
            fence += "`";
        }
        return text.isEmpty() ? "" : String.join(fence.length() == 1 ? "" : " ", fence, text, fence);
    }

    /** Returns text in which no character starts a link, an HTML tag or bold text. */
    public static String escape(String text) {
        return collapseWhitespace(text).replaceAll("[*<\\[\\\\]", "\\\\$0");
    }

    public static String collapseWhitespace(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }
}
