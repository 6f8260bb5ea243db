package io.davit.builtin.batch;

import java.util.ArrayList;
import java.util.List;

/**
 * Ranges of completion indexes, such as {@code 1,3-5,7}.
 *
 * @param indexCount the number of indexes; 0 if the string is invalid
 * @param parseError the parse error; empty if the string is valid
 */
record IndexRanges(List<Interval> intervals, long indexCount, String parseError) {

    record Interval(long first, long last) {}

    IndexRanges {
        intervals = List.copyOf(intervals);
    }

    static IndexRanges parse(String text, long completions) {
        List<Interval> all = new ArrayList<>();
        long total = 0;
        if (text.isEmpty()) {
            return new IndexRanges(all, 0, "");
        }
        long previousLast = -1;
        for (String part : text.split(",", -1)) {
            String problem = findIntervalError(part, completions);
            if (!problem.isEmpty()) {
                return new IndexRanges(all, 0, problem);
            }
            Interval interval = parseInterval(part);
            if (previousLast >= interval.first() && !all.isEmpty()) {
                return new IndexRanges(
                        all, 0, "non-increasing order, previous: " + previousLast + ", current: " + interval.first());
            }
            all.add(interval);
            total += interval.last() - interval.first() + 1;
            previousLast = interval.last();
        }
        return new IndexRanges(all, total, "");
    }

    /** Returns the first index that both contain, or -1 if there is none. */
    long firstCommonIndex(IndexRanges other) {
        for (Interval a : intervals) {
            for (Interval b : other.intervals) {
                if (a.first() <= b.last() && b.first() <= a.last()) {
                    return Math.max(a.first(), b.first());
                }
            }
        }
        return -1;
    }

    private static Interval parseInterval(String part) {
        String[] ends = part.split("-", -1);
        return new Interval(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
    }

    private static String findIntervalError(String part, long completions) {
        String[] ends = part.split("-", -1);
        if (ends.length > 2) {
            return "the fragment \"" + part
                    + "\" violates the requirement that an index interval can have at most two parts separated by '-'";
        }
        for (String end : ends) {
            if (!end.matches("[+]?[0-9]{1,18}")) {
                return "cannot convert string to integer for index: \"" + end + "\"";
            }
            if (Long.parseLong(end) >= completions) {
                return "too large index: \"" + end + "\"";
            }
        }
        if (ends.length == 2 && Long.parseLong(ends[0]) >= Long.parseLong(ends[1])) {
            return "non-increasing order, previous: " + Long.parseLong(ends[0]) + ", current: "
                    + Long.parseLong(ends[1]);
        }
        return "";
    }
}
