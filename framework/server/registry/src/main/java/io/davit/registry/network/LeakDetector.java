package io.davit.registry.network;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Detects allocations that stay unused for several rounds without being reallocated. */
final class LeakDetector<T> {

    private final int rounds;
    private Map<T, Suspect> suspects = new HashMap<>();

    private record Suspect(long revision, int unusedRounds) {}

    LeakDetector(int rounds) {
        this.rounds = rounds;
    }

    /**
     * Runs one round.
     *
     * @param allocated the allocations, with their revisions
     * @return the leaked allocations, with their revisions
     */
    Map<T, Long> findLeaks(Map<T, Long> allocated, Set<T> used) {
        Map<T, Suspect> now = new HashMap<>();
        Map<T, Long> found = new HashMap<>();
        allocated.forEach((value, revision) -> {
            if (used.contains(value)) {
                return;
            }
            Suspect before = suspects.get(value);
            int seen = before != null && before.revision == revision ? before.unusedRounds + 1 : 1;
            if (seen < rounds) {
                now.put(value, new Suspect(revision, seen));
            } else {
                found.put(value, revision);
            }
        });
        suspects = now;
        return found;
    }
}
