package io.davit.kinds.codec;

/**
 * Detects excessive nesting in flow-style YAML before parsing, because the parser takes about a millisecond for each
 * additional level.
 */
final class FlowDepth {

    private final String text;
    private int position;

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
        for (; position < text.length(); position++) {
            char c = text.charAt(position);
            depth += c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0;
            if (depth > max) {
                return true;
            }
            boolean blank = c <= ' ';
            boolean unclear = c == '\'' || c == '#' || (c == '"' && !skipString(before));
            if (unclear || (depth <= 0 && !blank)) {
                return false;
            }
            before = blank ? before : c;
        }
        return false;
    }

    /** Skips a quoted string. A quote starts one only at the beginning of a key or value. */
    private boolean skipString(char before) {
        if ("[{,:".indexOf(before) < 0) {
            return false;
        }
        for (position++; position < text.length() && text.charAt(position) != '"'; position++) {
            position += text.charAt(position) == '\\' ? 1 : 0;
        }
        return true;
    }
}
