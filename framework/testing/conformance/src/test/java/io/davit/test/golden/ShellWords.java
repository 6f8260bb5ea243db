package io.davit.test.golden;

import java.util.ArrayList;
import java.util.List;

/** Splits a command line at whitespace, and honors quotes and backslashes as a shell does. */
final class ShellWords {

    private ShellWords() {}

    static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean started = false;
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (quote == '\'' ? c == '\'' : quote == '"' && c == '"') {
                quote = 0;
            } else if (quote == 0 && (c == '\'' || c == '"')) {
                quote = c;
                started = true;
            } else if (quote == 0 && Character.isWhitespace(c)) {
                if (started) {
                    words.add(word.toString());
                    word.setLength(0);
                    started = false;
                }
            } else if (c == '\\' && isEscape(quote, line, i)) {
                word.append(line.charAt(++i));
                started = true;
            } else {
                word.append(c);
                started = true;
            }
        }
        if (started) {
            words.add(word.toString());
        }
        return words;
    }

    private static boolean isEscape(char quote, String line, int at) {
        if (at + 1 == line.length() || quote == '\'') {
            return false;
        }
        return quote == 0 || line.charAt(at + 1) == '"' || line.charAt(at + 1) == '\\';
    }
}
