package io.davit.test.lifecycle;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The events between the installation of a resource and the time when all faults stop.
 *
 * @param seed that of its simulation
 */
record Lifecycle(long seed, int firstSpec, List<Event> events) {

    /** Returns the specs that the resource may have. */
    IntStream specs() {
        return IntStream.concat(
                IntStream.of(firstSpec),
                events.stream()
                        .flatMapToInt(it ->
                                it.action() instanceof Action.Edit(int spec) ? IntStream.of(spec) : IntStream.empty()));
    }

    /** Returns the lifecycles that lack some of the events, the shortest first. */
    List<Lifecycle> shorter() {
        List<Lifecycle> shorter = new ArrayList<>();
        int size = events.size();
        if (size > 3) {
            shorter.add(without(size / 2, size));
            shorter.add(without(0, size / 2));
        }
        for (int index = size - 1; index >= 0; index--) {
            shorter.add(without(index, index + 1));
        }
        return shorter;
    }

    private Lifecycle without(int from, int to) {
        List<Event> remaining = new ArrayList<>(events);
        remaining.subList(from, to).clear();
        return new Lifecycle(seed, firstSpec, remaining);
    }
}
