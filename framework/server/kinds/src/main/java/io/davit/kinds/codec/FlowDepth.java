package io.davit.kinds.codec;

/**
 * Tells early whether a YAML text that is JSON, or nearly so, nests too deeply: the parser takes a millisecond for each further level.
 */
final class FlowDepth {

    private final String text;
    private int at;

    private FlowDepth(String text) {
        this.text = text;
    }

    /** False also where it cannot be told without a parser. */
    static boolean exceeds(int most, String text) {
        return new FlowDepth(text).exceeds(most);
    }

    private boolean exceeds(int most) {
        int depth = 0;
        char before = ',';
        for (; at < text.length(); at++) {
            char c = text.charAt(at);
            depth += c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0;
            if (depth > most) {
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

    /** Only what stands where a value or a key begins is a string. */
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
