package io.davit.schema;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Limits the size of regular expressions before they are compiled, since nested repetitions multiply. The limits are Go's, except for the total size,
 * which is a tenth of Go's.
 */
public final class PatternLimits {

    private static final int MAX_REPETITIONS = 1000;
    private static final int MAX_DEPTH = 1000;

    /** The approximate maximum number of instructions in a compiled pattern. */
    private static final long MAX_PROGRAM_SIZE = 300_000;

    private final String pattern;
    private final Deque<Integer> maxRepeatCountStack = new ArrayDeque<>();
    /** The maximum repeat count of the last element, and the highest of all elements in the group so far. */
    private int lastElementRepeatCount = 1;

    private int groupMaxRepeatCount = 1;

    /** The compiled size of this group's elements except the last, and that of the enclosing groups. */
    private long groupSize;

    private long lastElementSize;
    private final Deque<Long> groupSizeStack = new ArrayDeque<>();

    private PatternLimits(String pattern) {
        this.pattern = pattern;
    }

    /**
     * Returns Go's error message if the pattern exceeds a limit; otherwise null. Syntax errors are not reported here.
     */
    public static @Nullable String exceeded(String pattern) {
        return new PatternLimits(pattern).findExceededLimit();
    }

    private @Nullable String findExceededLimit() {
        for (int i = 0; i < pattern.length(); i++) {
            switch (pattern.charAt(i)) {
                case '\\' -> {
                    i = endOfEscape(i);
                    addElement();
                }
                case '[' -> {
                    i = endOfClass(i);
                    addElement();
                }
                case '(' -> {
                    maxRepeatCountStack.push(groupMaxRepeatCount);
                    if (maxRepeatCountStack.size() > MAX_DEPTH) {
                        return "error parsing regexp: expression nests too deeply: `" + pattern + "`";
                    }
                    lastElementRepeatCount = 1;
                    groupMaxRepeatCount = 1;
                    groupSizeStack.push(groupSize + lastElementSize);
                    groupSize = 0;
                    lastElementSize = 0;
                }
                case ')' -> {
                    lastElementSize += groupSize + 2;
                    groupSize = groupSizeStack.isEmpty() ? 0 : groupSizeStack.pop();
                    lastElementRepeatCount = groupMaxRepeatCount;
                    groupMaxRepeatCount = maxRepeatCountStack.isEmpty()
                            ? groupMaxRepeatCount
                            : Math.max(maxRepeatCountStack.pop(), lastElementRepeatCount);
                }
                case '{' -> {
                    int end = pattern.indexOf('}', i);
                    int times = end < 0 ? -1 : parseMaxRepeatCount(pattern.substring(i + 1, end));
                    if (times < 0) {
                        addElement();
                    } else {
                        if ((long) lastElementRepeatCount * times > MAX_REPETITIONS) {
                            return "error parsing regexp: invalid repeat count: `" + pattern.substring(i, end + 1)
                                    + "`";
                        }
                        lastElementSize *= Math.max(1, times);
                        lastElementRepeatCount = Math.max(1, lastElementRepeatCount * times);
                        groupMaxRepeatCount = Math.max(groupMaxRepeatCount, lastElementRepeatCount);
                        i = end;
                    }
                }
                case '*', '+', '?' -> {
                    // These repeat without increasing the compiled size.
                }
                default -> addElement();
            }
            if (groupSize + lastElementSize > MAX_PROGRAM_SIZE) {
                return "error parsing regexp: expression too large";
            }
        }
        return null;
    }

    private void addElement() {
        lastElementRepeatCount = 1;
        groupSize += lastElementSize;
        lastElementSize = 1;
    }

    /** Returns the end of the escape that starts here: one character, or an entire quoted sequence. */
    private int endOfEscape(int start) {
        if (start + 1 < pattern.length() && pattern.charAt(start + 1) == 'Q') {
            int end = pattern.indexOf("\\E", start);
            return end < 0 ? pattern.length() : end + 1;
        }
        return start + 1;
    }

    private int endOfClass(int start) {
        int i = start + 1;
        if (i < pattern.length() && pattern.charAt(i) == '^') {
            i++;
        }
        // A leading bracket is a literal.
        i++;
        while (i < pattern.length() && pattern.charAt(i) != ']') {
            i += pattern.charAt(i) == '\\' ? 2 : 1;
        }
        return i;
    }

    /** Returns the larger number of a repetition range; negative if the braces are literals. */
    private static int parseMaxRepeatCount(String range) {
        int comma = range.indexOf(',');
        String min = comma < 0 ? range : range.substring(0, comma);
        String upperBound = comma < 0 || comma == range.length() - 1 ? min : range.substring(comma + 1);
        if (min.isEmpty() || !isDigits(min) || !isDigits(upperBound)) {
            return -1;
        }
        return upperBound.length() > 4 ? MAX_REPETITIONS + 1 : Integer.parseInt(upperBound);
    }

    private static boolean isDigits(String text) {
        return text.chars().allMatch(c -> c >= '0' && c <= '9');
    }
}
