package io.davit.repository.transfer;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Runs many small tasks with bounded concurrency. */
public final class Parallel {

    private Parallel() {}

    /**
     * @return the results in input order; the first failure is thrown
     */
    public static <T, R> List<R> map(int atOnce, List<T> values, Function<T, R> function) {
        return values.size() <= 1
                ? values.stream().map(function).toList()
                : stream(atOnce, values, function).toList();
    }

    /** Like {@link #map}, but lazy: only the results of the concurrent tasks are held in memory. */
    public static <T, R> Stream<R> stream(int atOnce, Collection<T> values, Function<T, R> function) {
        return atOnce <= 1
                ? values.stream().map(function)
                : values.stream().gather(Gatherers.mapConcurrent(atOnce, function));
    }
}
