package io.davit.kinds.generator;

import java.util.Optional;

/**
 * Restores a comment's paragraphs from two lossy copies. The client models preserve the amount of whitespace but turn
 * it all into spaces, and the protobuf sources preserve line breaks but drop blank lines.
 */
final class ParagraphRestorer {

    private final String flatText;
    private final String multilineText;
    private final StringBuilder result = new StringBuilder();
    private int flatIndex;
    private int multilineIndex;

    private ParagraphRestorer(String flatText, String multilineText) {
        this.flatText = flatText;
        this.multilineText = multilineText;
    }

    /**
     * Returns the comment with its paragraph breaks; empty if the two strings are not the same comment.
     *
     * @param flat the comment from the client models
     * @param lines the joined lines from the protobuf sources
     */
    static Optional<String> restore(String flat, String lines) {
        return new ParagraphRestorer(flat, lines).merge();
    }

    private Optional<String> merge() {
        while (flatIndex < flatText.length() && multilineIndex < multilineText.length()) {
            String word = readWordOrWhitespace(flatText, flatIndex, false);
            if (!word.equals(readWordOrWhitespace(multilineText, multilineIndex, false))) {
                return Optional.empty();
            }
            flatIndex += word.length();
            multilineIndex += word.length();
            String blanks = readWordOrWhitespace(flatText, flatIndex, true);
            String between = readWordOrWhitespace(multilineText, multilineIndex, true);
            flatIndex += blanks.length();
            multilineIndex += between.length();
            result.append(word).append(restoreSeparator(blanks.length(), between));
        }
        return flatIndex == flatText.length() && multilineIndex == multilineText.length()
                ? Optional.of(result.toString().strip())
                : Optional.empty();
    }

    private static String restoreSeparator(int length, String existingSeparator) {
        if (length <= existingSeparator.length()) {
            return existingSeparator;
        }
        return existingSeparator.equals(" ")
                ? "\n".repeat(length)
                : "\n".repeat(length - existingSeparator.length()) + existingSeparator;
    }

    private static String readWordOrWhitespace(String text, int from, boolean blank) {
        int to = from;
        while (to < text.length() && Character.isWhitespace(text.charAt(to)) == blank) {
            to++;
        }
        return text.substring(from, to);
    }
}
