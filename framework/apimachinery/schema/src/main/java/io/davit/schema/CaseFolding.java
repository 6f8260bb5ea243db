package io.davit.schema;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;

/**
 * Expands case-insensitive patterns with explicit case variants, because the regex library has the case tables of 2010,
 * up to Deseret, while Kubernetes uses Unicode 15.
 */
final class CaseFolding {

    /** Case-folding groups with more than two letters. */
    private static final List<String> MULTI_VARIANT_CASE_GROUPS =
            List.of("ßẞ", "Ввᲀ", "Ддᲁ", "Ооᲂ", "Ссᲃ", "Ттᲄᲅ", "Ъъᲆ", "Ѣѣᲇ", "Ꙋꙋᲈ");

    /**
     * The cased scripts that the regex library lacks: Osage, Vithkuqi, Old Hungarian, Warang Citi, Medefaidrin and
     * Adlam.
     */
    private static final int[][] UNSUPPORTED_SCRIPT_RANGES = {
        {0x104B0, 0x104FB},
        {0x10570, 0x105BC},
        {0x10C80, 0x10CF2},
        {0x118A0, 0x118DF},
        {0x16E40, 0x16E7F},
        {0x1E900, 0x1E943}
    };

    private static final int NONE = -1;

    private final String pattern;
    private final StringBuilder out = new StringBuilder();
    private final Deque<Boolean> ignoreCaseFlagStack = new ArrayDeque<>();
    private int position;
    private boolean ignoresCase;

    private CaseFolding(String pattern) {
        this.pattern = pattern;
    }

    static String expandCaseVariants(String pattern) {
        boolean mayIgnoreCase = pattern.contains("(?") && pattern.indexOf('i') >= 0;
        boolean hasAffectedLetters =
                pattern.contains("\\x") || pattern.codePoints().anyMatch(c -> c >= 'ß');
        return mayIgnoreCase && hasAffectedLetters ? new CaseFolding(pattern).rewrite() : pattern;
    }

    private String rewrite() {
        while (position < pattern.length()) {
            switch (pattern.charAt(position)) {
                case '(' -> openGroup();
                case ')' -> {
                    ignoresCase = ignoreCaseFlagStack.isEmpty() ? ignoresCase : ignoreCaseFlagStack.pop();
                    copyUpTo(position + 1);
                }
                case '[' -> copyCharacterClass();
                default -> {
                    int start = position;
                    int letter = copyCharacter();
                    String variants = letter == NONE ? "" : caseVariants(letter, letter);
                    if (!variants.isEmpty()) {
                        out.insert(out.length() - (position - start), '[')
                                .append(variants)
                                .append(']');
                    }
                }
            }
        }
        return out.toString();
    }

    /** Opens a group, which may set the case flag. {@code (?i)} sets it for the rest of the enclosing group. */
    private void openGroup() {
        int end = position + 1;
        boolean ignores = ignoresCase;
        if (pattern.startsWith("(?", position)) {
            boolean on = true;
            for (end = position + 2; end < pattern.length() && "imsU-".indexOf(pattern.charAt(end)) >= 0; end++) {
                char flag = pattern.charAt(end);
                on &= flag != '-';
                ignores = flag == 'i' ? on : ignores;
            }
        }
        if (!pattern.startsWith(")", end) || end == position + 1) {
            ignoreCaseFlagStack.push(ignoresCase);
        } else {
            end++;
        }
        ignoresCase = ignores;
        copyUpTo(end);
    }

    private void copyCharacterClass() {
        StringBuilder variants = new StringBuilder();
        copyUpTo(pattern.startsWith("[^", position) ? position + 2 : position + 1);
        boolean first = true;
        while (position < pattern.length() && (first || pattern.charAt(position) != ']')) {
            first = false;
            int classEnd = pattern.startsWith("[:", position) ? pattern.indexOf(":]", position) : NONE;
            if (classEnd != NONE) {
                copyUpTo(classEnd + 2);
                continue;
            }
            int from = copyCharacter();
            int to = from;
            if (from != NONE && pattern.startsWith("-", position) && !pattern.startsWith("-]", position)) {
                copyUpTo(position + 1);
                to = copyCharacter();
            }
            variants.append(from == NONE || to == NONE ? "" : caseVariants(from, to));
        }
        out.append(variants);
        copyUpTo(position + 1);
    }

    /**
     * Copies a character or an escape, and returns the character that it matches, or {@link #NONE} for a class or
     * similar.
     */
    private int copyCharacter() {
        int start = position;
        if (position >= pattern.length()) {
            return NONE;
        }
        if (pattern.charAt(position) != '\\') {
            int letter = pattern.codePointAt(position);
            copyUpTo(position + Character.charCount(letter));
            return letter;
        }
        int quoted = pattern.startsWith("\\Q", position) ? pattern.indexOf("\\E", position) : NONE;
        int end = pattern.startsWith("\\x{", position) ? pattern.indexOf('}', position) : NONE;
        copyUpTo(quoted != NONE ? quoted + 2 : end != NONE ? end + 1 : position + 2);
        try {
            return end == NONE ? NONE : Integer.parseInt(pattern, start + 3, end, 16);
        } catch (NumberFormatException e) {
            return NONE;
        }
    }

    /** Returns the case variants of a range's letters, in character class syntax. */
    private String caseVariants(int from, int to) {
        if (!ignoresCase || to < 'ß') {
            return "";
        }
        TreeSet<Integer> variants = new TreeSet<>();
        for (String same : MULTI_VARIANT_CASE_GROUPS) {
            if (same.codePoints().anyMatch(letter -> from <= letter && letter <= to)) {
                same.codePoints().forEach(variants::add);
            }
        }
        for (int[] script : UNSUPPORTED_SCRIPT_RANGES) {
            for (int letter = Math.max(from, script[0]); letter <= Math.min(to, script[1]); letter++) {
                variants.add(Character.toLowerCase(letter));
                variants.add(Character.toUpperCase(letter));
            }
        }
        variants.removeIf(letter -> from <= letter && letter <= to);
        StringBuilder written = new StringBuilder();
        variants.forEach(written::appendCodePoint);
        return written.toString();
    }

    private void copyUpTo(int end) {
        int last = Math.min(end, pattern.length());
        out.append(pattern, position, last);
        position = last;
    }
}
