package io.davit.registry.network;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Detects allocations that stay unused for several rounds without being reallocated. */
final class LeakDetector<T> {

    private final int roundsBeforeLeak;
    private Map<T, Suspect> suspects = new HashMap<>();

    private record Suspect(long revision, int unusedRounds) {}

    LeakDetector(int roundsBeforeLeak) {
        this.roundsBeforeLeak = roundsBeforeLeak;
    }

    /**
     * Runs one round.
     *
     * @param allocated the allocations, with their revisions
     * @return the leaked allocations, with their revisions
     */
    Map<T, Long> findLeaks(Map<T, Long> allocated, Set<T> used) {
        Map<T, Suspect> nextSuspects = new HashMap<>();
        Map<T, Long> found = new HashMap<>();
        allocated.forEach((value, revision) -> {
            if (used.contains(value)) {
                return;
            }
            Suspect before = suspects.get(value);
            int unusedRoundCount = before != null && before.revision == revision ? before.unusedRounds + 1 : 1;
            if (unusedRoundCount < roundsBeforeLeak) {
                nextSuspects.put(value, new Suspect(revision, unusedRoundCount));
            } else {
                found.put(value, revision);
            }
        });
        suspects = nextSuspects;
        return found;
    }
}
