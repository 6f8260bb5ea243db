package io.davit.repository.transfer;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Does many small things some at a time. */
public final class Parallel {

    private Parallel() {}

    /** @return the results in the order of the values; the first failure is thrown */
    public static <T, R> List<R> map(int atOnce, List<T> values, Function<T, R> function) {
        return values.size() <= 1
                ? values.stream().map(function).toList()
                : stream(atOnce, values, function).toList();
    }

    /** The same for results that are taken one after the other: no more are in memory than are made at once. */
    public static <T, R> Stream<R> stream(int atOnce, Collection<T> values, Function<T, R> function) {
        return atOnce <= 1
                ? values.stream().map(function)
                : values.stream().gather(Gatherers.mapConcurrent(atOnce, function));
    }
}
