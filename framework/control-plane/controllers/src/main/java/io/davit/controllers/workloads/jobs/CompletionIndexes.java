package io.davit.controllers.workloads.jobs;

import java.util.Iterator;
import java.util.NavigableSet;
import java.util.StringJoiner;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Parses and formats sets of completion indexes as they appear in a Job's status and policies: {@code 1,3-5,7,8}. */
final class CompletionIndexes {

    private CompletionIndexes() {}

    static NavigableSet<Integer> parse(@Nullable String text) {
        NavigableSet<Integer> indexes = new TreeSet<>();
        if (text == null || text.isEmpty()) {
            return indexes;
        }
        for (String range : text.split(",")) {
            String[] ends = range.split("-", 2);
            int last = Integer.parseInt(ends[ends.length - 1]);
            for (int i = Integer.parseInt(ends[0]); i <= last; i++) {
                indexes.add(i);
            }
        }
        return indexes;
    }

    /** Formats the indexes, with three or more consecutive ones as a range. */
    static String format(NavigableSet<Integer> indexes) {
        StringJoiner text = new StringJoiner(",");
        Iterator<Integer> rest = indexes.iterator();
        Integer next = rest.hasNext() ? rest.next() : null;
        while (next != null) {
            int first = next;
            int last = first;
            next = rest.hasNext() ? rest.next() : null;
            while (next != null && next == last + 1) {
                last = next;
                next = rest.hasNext() ? rest.next() : null;
            }
            if (last == first) {
                text.add(Integer.toString(first));
            } else {
                text.add(first + (last == first + 1 ? "," : "-") + last);
            }
        }
        return text.toString();
    }
}
