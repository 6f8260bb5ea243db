package io.davit.kinds.codec;

/**
 * Detects excessive nesting in flow-style YAML before parsing, because the parser takes about a millisecond for each
 * additional level.
 */
final class YamlFlowDepthScanner {

    private final String yaml;
    private int position;

    private YamlFlowDepthScanner(String yaml) {
        this.yaml = yaml;
    }

    /** Returns whether the nesting exceeds the limit; false if that cannot be determined without parsing. */
    static boolean exceedsDepth(int max, String text) {
        return new YamlFlowDepthScanner(text).exceedsDepth(max);
    }

    private boolean exceedsDepth(int max) {
        int depth = 0;
        char before = ',';
        for (; position < yaml.length(); position++) {
            char c = yaml.charAt(position);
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
        for (position++; position < yaml.length() && yaml.charAt(position) != '"'; position++) {
            position += yaml.charAt(position) == '\\' ? 1 : 0;
        }
        return true;
    }
}
