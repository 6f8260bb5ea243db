package io.davit.storage.etcd;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Judges what clients have seen of one key: whether all of it could have happened one after the other, each step between its beginning and its end.
 *
 * <p>It is the search of Wing and Gong, which remembers what it has tried, as Lowe proposed.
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

    /** What a client did with the key, whose values are all different. */
    public sealed interface Action {

        /** The value after it, where the value before allows it; else null. */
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

        /** A write that was refused because of another value, which was not told. */
        record Conflict(String expectedValue) implements Action {
            @Override
            public @Nullable String apply(String value) {
                return value.equals(expectedValue) ? null : value;
            }
        }

        /** A write that was refused because of another value. */
        record ConflictWithValue(String expectedValue, String observedValue) implements Action {
            @Override
            public @Nullable String apply(String value) {
                return value.equals(observedValue) && !value.equals(expectedValue) ? value : null;
            }
        }
    }

    /** @param endTime {@link Long#MAX_VALUE} when nobody knows whether it was done at all */
    public record Step(long startTime, long endTime, Action action) {}

    private record SearchState(BitSet done, String value) {}

    /** Whether these steps, from an absent key on, have an order. */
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
