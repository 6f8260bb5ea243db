package io.davit.schema;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Expands Unicode classes such as {@code \p{So}} into ranges, because the regex library has the tables of 2010, while
 * Kubernetes uses Unicode 15.
 *
 * @see <a href="https://pkg.go.dev/regexp/syntax">The names, which are Go's</a>
 */
final class UnicodeClasses {

    private static final Map<String, String> RANGE_CACHE = new ConcurrentHashMap<>();

    private final String pattern;
    private final StringBuilder out = new StringBuilder();
    private int position;
    private boolean inBrackets;

    private UnicodeClasses(String pattern) {
        this.pattern = pattern;
    }

    /** Returns the pattern with its classes expanded. Unknown class names are left for the compiler to reject. */
    static String expand(String pattern) {
        return pattern.contains("\\p") || pattern.contains("\\P") ? new UnicodeClasses(pattern).rewrite() : pattern;
    }

    private String rewrite() {
        while (position < pattern.length()) {
            char c = pattern.charAt(position);
            if (c == '\\' && position + 1 < pattern.length()) {
                scanEscape(pattern.charAt(position + 1));
            } else if (c == '[') {
                scanBracket();
            } else {
                inBrackets &= c != ']';
                copyUpTo(position + 1);
            }
        }
        return out.toString();
    }

    private void scanBracket() {
        if (inBrackets) {
            int end = pattern.startsWith("[:", position) ? pattern.indexOf(":]", position) : -1;
            copyUpTo(end < 0 ? position + 1 : end + 2);
            return;
        }
        inBrackets = true;
        int first = pattern.startsWith("^", position + 1) ? position + 2 : position + 1;
        // A leading bracket is a literal.
        copyUpTo(pattern.startsWith("]", first) ? first + 1 : first);
    }

    private void scanEscape(char kind) {
        if (kind == 'Q' && !inBrackets) {
            int end = pattern.indexOf("\\E", position);
            copyUpTo(end < 0 ? pattern.length() : end + 2);
        } else if (kind == 'p' || kind == 'P') {
            expandNamedClass(kind == 'P');
        } else {
            copyUpTo(position + 2);
        }
    }

    private void expandNamedClass(boolean negative) {
        int start = position + 2;
        boolean braces = pattern.startsWith("{", start);
        int end = braces ? pattern.indexOf('}', start) : start + 1;
        if (end < 0 || end > pattern.length()) {
            copyUpTo(pattern.length());
            return;
        }
        String name = pattern.substring(braces ? start + 1 : start, end);
        boolean caret = name.startsWith("^");
        String plain = UnicodeTable.canonicalName(caret ? name.substring(1) : name);
        String not = negative == caret ? "" : "^";
        // In case-insensitive mode, a standalone class is negated after its case variants are added.
        String ranges = RANGE_CACHE.computeIfAbsent(inBrackets ? not + plain : plain, UnicodeTable::formatRanges);
        if (ranges.isEmpty()) {
            copyUpTo(braces ? end + 1 : end);
        } else {
            out.append(inBrackets ? ranges : "[" + not + ranges + "]");
            position = braces ? end + 1 : end;
        }
    }

    private void copyUpTo(int end) {
        out.append(pattern, position, end);
        position = end;
    }
}
