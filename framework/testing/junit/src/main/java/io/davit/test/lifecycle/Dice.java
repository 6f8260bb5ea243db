package io.davit.test.lifecycle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;

/** Random decisions, which a seed determines on every JVM. */
public final class Dice {

    private final SplittableRandom random;

    public Dice(long seed) {
        this.random = new SplittableRandom(seed);
    }

    public int below(int bound) {
        return random.nextInt(bound);
    }

    public boolean percent(int chance) {
        return below(100) < chance;
    }

    public <T> T oneOf(List<T> values) {
        return values.get(below(values.size()));
    }

    public <T> Choice<T> choice() {
        return new Choice<>();
    }

    /** A decision among weighted alternatives. */
    public final class Choice<T> {

        private final List<Supplier<? extends T>> lots = new ArrayList<>();

        public Choice<T> add(int weight, Supplier<? extends T> alternative) {
            lots.addAll(Collections.nCopies(weight, alternative));
            return this;
        }

        /** Adds an alternative that is made from one of the values, unless there are none. */
        public <V> Choice<T> addAny(int weight, List<V> values, Function<V, ? extends T> alternative) {
            return values.isEmpty() ? this : add(weight, () -> alternative.apply(oneOf(values)));
        }

        public T roll() {
            return oneOf(lots).get();
        }
    }
}
