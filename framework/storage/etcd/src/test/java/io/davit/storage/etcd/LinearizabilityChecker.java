package io.davit.storage.etcd;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the operations on one key are linearizable, with the algorithm of Wing and Gong and Lowe's
 * memoization.
 *
 * @see <a href="https://www.cs.ox.ac.uk/people/gavin.lowe/LinearizabiltyTesting/">Testing for linearizability</a>
 */
public final class LinearizabilityChecker {

    public static final String ABSENT_VALUE = "";

    private final List<Step> steps;
    private final Set<SearchState> visitedStates = new HashSet<>();

    private LinearizabilityChecker(List<Step> steps) {
        this.steps =
                steps.stream().sorted(Comparator.comparingLong(Step::startTime)).toList();
    }

    /** An operation on the key. All written values are distinct. */
    public sealed interface Action {

        /** Returns the next value, or null if the operation is impossible with this one. */
        @Nullable
        String apply(String value);

        record Read(String observedValue) implements Action {
            @Override
            public @Nullable String apply(String value) {
                return value.equals(observedValue) ? value : null;
            }
        }

        record Write(String expectedValue, String newValue) implements Action {
            @Override
            public @Nullable String apply(String value) {
                return value.equals(expectedValue) ? newValue : null;
            }
        }

        /** A write that failed with a conflict, without returning the current value. */
        record Conflict(String expectedValue) implements Action {
            @Override
            public @Nullable String apply(String value) {
                return value.equals(expectedValue) ? null : value;
            }
        }

        /** A write that failed with a conflict, and returned the current value. */
        record ConflictWithValue(String expectedValue, String observedValue) implements Action {
            @Override
            public @Nullable String apply(String value) {
                return value.equals(observedValue) && !value.equals(expectedValue) ? value : null;
            }
        }
    }

    /** @param endTime {@link Long#MAX_VALUE} if the outcome is unknown */
    public record Step(long startTime, long endTime, Action action) {}

    private record SearchState(BitSet done, String value) {}

    /** The key is initially absent. */
    public static boolean isLinearizable(List<Step> steps) {
        LinearizabilityChecker search = new LinearizabilityChecker(steps);
        return search.search(new BitSet(steps.size()), ABSENT_VALUE);
    }

    private boolean search(BitSet done, String value) {
        long end = earliestEndTime(done);
        if (end == Long.MAX_VALUE) {
            return true;
        }
        if (!visitedStates.add(new SearchState((BitSet) done.clone(), value))) {
            return false;
        }
        for (int i = done.nextClearBit(0);
                i < steps.size() && steps.get(i).startTime() <= end;
                i = done.nextClearBit(i + 1)) {
            String after = steps.get(i).action().apply(value);
            if (after != null) {
                done.set(i);
                if (search(done, after)) {
                    return true;
                }
                done.clear(i);
            }
        }
        return false;
    }

    private long earliestEndTime(BitSet done) {
        long first = Long.MAX_VALUE;
        for (int i = done.nextClearBit(0);
                i < steps.size() && steps.get(i).startTime() <= first;
                i = done.nextClearBit(i + 1)) {
            first = Math.min(first, steps.get(i).endTime());
        }
        return first;
    }
}
