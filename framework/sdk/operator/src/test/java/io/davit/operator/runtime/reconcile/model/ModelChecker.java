package io.davit.operator.runtime.reconcile.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs seeded event sequences against a {@link Model}, and shrinks the first one that fails.
 *
 * @param reconcile the event that lets the operator run, which is chosen more often than the others
 */
record ModelChecker<E extends Enum<E>>(Supplier<Model<E>> models, E reconcile) {
    private static final int MAX_EVENTS = 40;

    void check(int sequences) {
        for (int seed = 0; seed < sequences; seed++) {
            List<E> events = generate(seed);
            if (run(events).isPresent()) {
                List<E> shrunk = shrink(events);
                Throwable failure = run(shrunk).orElseThrow();
                throw new AssertionError(
                        "seed %d, shrunk to %s: %s".formatted(seed, shrunk, failure.getMessage()), failure);
            }
        }
    }

    /** Each sequence uses a random subset of the events, so that those which end a scenario do not hide the others. */
    private List<E> generate(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<E> enabled = Stream.of(reconcile.getDeclaringClass().getEnumConstants())
                .filter(event -> event == reconcile || random.nextBoolean())
                .toList();
        return Stream.generate(() -> random.nextInt(3) == 0 ? reconcile : enabled.get(random.nextInt(enabled.size())))
                .limit(random.nextInt(MAX_EVENTS) + 1L)
                .toList();
    }

    /** Removes events until each remaining one is needed for a failure. */
    private List<E> shrink(List<E> events) {
        for (int i = events.size() - 1; i >= 0; i--) {
            List<E> shorter = new ArrayList<>(events);
            shorter.remove(i);
            if (run(shorter).isPresent()) {
                return shrink(shorter);
            }
        }
        return events;
    }

    private Optional<Throwable> run(List<E> events) {
        try {
            Model<E> model = models.get();
            events.forEach(model::apply);
            model.checkLiveness();
            return Optional.empty();
        } catch (AssertionError | RuntimeException e) {
            return Optional.of(e);
        }
    }
}
