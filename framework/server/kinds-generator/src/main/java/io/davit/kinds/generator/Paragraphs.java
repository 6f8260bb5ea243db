package io.davit.kinds.generator;

import java.util.Optional;

/**
 * Restores a comment's paragraphs from two lossy copies. The client models preserve the amount of whitespace but turn
 * it all into spaces, and the protobuf sources preserve line breaks but drop blank lines.
 */
final class Paragraphs {

    private final String flat;
    private final String lines;
    private final StringBuilder text = new StringBuilder();
    private int flatIndex;
    private int linesIndex;

    private Paragraphs(String flat, String lines) {
        this.flat = flat;
        this.lines = lines;
    }

    /**
     * Returns the comment with its paragraph breaks; empty if the two strings are not the same comment.
     *
     * @param flat the comment from the client models
     * @param lines the joined lines from the protobuf sources
     */
    static Optional<String> restore(String flat, String lines) {
        return new Paragraphs(flat, lines).read();
    }

    private Optional<String> read() {
        while (flatIndex < flat.length() && linesIndex < lines.length()) {
            String word = run(flat, flatIndex, false);
            if (!word.equals(run(lines, linesIndex, false))) {
                return Optional.empty();
            }
            flatIndex += word.length();
            linesIndex += word.length();
            String blanks = run(flat, flatIndex, true);
            String between = run(lines, linesIndex, true);
            flatIndex += blanks.length();
            linesIndex += between.length();
            text.append(word).append(separator(blanks.length(), between));
        }
        return flatIndex == flat.length() && linesIndex == lines.length()
                ? Optional.of(text.toString().strip())
                : Optional.empty();
    }

    private static String separator(int length, String known) {
        if (length <= known.length()) {
            return known;
        }
        return known.equals(" ") ? "\n".repeat(length) : "\n".repeat(length - known.length()) + known;
    }

    private static String run(String text, int from, boolean blank) {
        int to = from;
        while (to < text.length() && Character.isWhitespace(text.charAt(to)) == blank) {
            to++;
        }
        return text.substring(from, to);
    }
}
