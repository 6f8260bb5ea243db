package io.davit.registry.network;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Detects allocations that stay unused for several rounds without being reallocated. */
final class LeakDetector<T> {

    private final int roundsBeforeLeak;
    private Map<T, LeakCandidate> leakCandidates = new HashMap<>();

    private record LeakCandidate(long revision, int unusedRounds) {}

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
        Map<T, LeakCandidate> nextSuspects = new HashMap<>();
        Map<T, Long> found = new HashMap<>();
        allocated.forEach((value, revision) -> {
            if (used.contains(value)) {
                return;
            }
            LeakCandidate before = leakCandidates.get(value);
            int unusedRoundCount = before != null && before.revision == revision ? before.unusedRounds + 1 : 1;
            if (unusedRoundCount < roundsBeforeLeak) {
                nextSuspects.put(value, new LeakCandidate(revision, unusedRoundCount));
            } else {
                found.put(value, revision);
            }
        });
        leakCandidates = nextSuspects;
        return found;
    }
}
