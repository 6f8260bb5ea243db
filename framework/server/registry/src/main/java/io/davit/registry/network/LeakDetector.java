package io.davit.registry.network;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Detects allocations that stay unused for several rounds without being reallocated. */
final class LeakDetector<T> {

    private final int rounds;
    private Map<T, Suspect> suspects = new HashMap<>();

    private record Suspect(long revision, int seen) {}

    LeakDetector(int rounds) {
        this.rounds = rounds;
    }

    /**
     * Runs one round.
     *
     * @param taken the allocations, with their revisions
     * @return the leaked allocations, with their revisions
     */
    Map<T, Long> find(Map<T, Long> taken, Set<T> used) {
        Map<T, Suspect> now = new HashMap<>();
        Map<T, Long> found = new HashMap<>();
        taken.forEach((what, revision) -> {
            if (used.contains(what)) {
                return;
            }
            Suspect before = suspects.get(what);
            int seen = before != null && before.revision == revision ? before.seen + 1 : 1;
            if (seen < rounds) {
                now.put(what, new Suspect(revision, seen));
            } else {
                found.put(what, revision);
            }
        });
        suspects = now;
        return found;
    }
}
