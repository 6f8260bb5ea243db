package io.davit.kinds.codec;

/**
 * Detects excessive nesting in flow-style YAML before parsing, because the parser takes about a millisecond for each
 * additional level.
 */
final class FlowDepth {

    private final String text;
    private int at;

    private FlowDepth(String text) {
        this.text = text;
    }

    /** Returns whether the nesting exceeds the limit; false if that cannot be determined without parsing. */
    static boolean exceeds(int max, String text) {
        return new FlowDepth(text).exceeds(max);
    }

    private boolean exceeds(int max) {
        int depth = 0;
        char before = ',';
        for (; at < text.length(); at++) {
            char c = text.charAt(at);
            depth += c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0;
            if (depth > max) {
                return true;
            }
            boolean blank = c <= ' ';
            boolean unclear = c == '\'' || c == '#' || (c == '"' && !passString(before));
            if (unclear || (depth <= 0 && !blank)) {
                return false;
            }
            before = blank ? before : c;
        }
        return false;
    }

    /** Skips a quoted string. A quote starts one only at the beginning of a key or value. */
    private boolean passString(char before) {
        if ("[{,:".indexOf(before) < 0) {
            return false;
        }
        for (at++; at < text.length() && text.charAt(at) != '"'; at++) {
            at += text.charAt(at) == '\\' ? 1 : 0;
        }
        return true;
    }
}
