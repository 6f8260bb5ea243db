package io.davit.controllers.nodes;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Rate-limits evictions in each zone, one node at a time. */
final class ZoneEvictionLimiter {

    private static final Duration LONGEST = Duration.ofDays(1);

    private final Map<String, Turn> last = new HashMap<>();

    private record Turn(String node, Instant at) {}

    /**
     * Returns how long a node must wait for its turn. If there is no wait, the node takes the turn and keeps it until
     * another node does.
     *
     * @param rate the nodes per second, greater than 0
     */
    synchronized Duration wait(String zone, String node, double rate, Instant now) {
        Turn before = last.get(zone);
        if (before == null || before.node().equals(node)) {
            last.put(zone, new Turn(node, before == null ? now : before.at()));
            return Duration.ZERO;
        }
        Duration pause = Duration.ofMillis((long) Math.min(1000 / rate, LONGEST.toMillis()));
        Duration left = Duration.between(now, before.at().plus(pause));
        if (left.isPositive()) {
            return left;
        }
        last.put(zone, new Turn(node, now));
        return Duration.ZERO;
    }
}
