package io.davit.controllers.nodes;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Rate-limits evictions in each zone, one node at a time. */
final class ZoneEvictionLimiter {

    private static final Duration MAX_DELAY = Duration.ofDays(1);

    private final Map<String, LastEviction> lastEvictionByZone = new HashMap<>();

    private record LastEviction(String node, Instant time) {}

    /**
     * Returns how long a node must wait before it may be evicted. If there is no wait, the node takes the zone's
     * reservation and keeps it until another node does.
     *
     * @param rate the nodes per second, greater than 0
     */
    synchronized Duration reserveEviction(String zone, String node, double rate, Instant now) {
        LastEviction before = lastEvictionByZone.get(zone);
        if (before == null || before.node().equals(node)) {
            lastEvictionByZone.put(zone, new LastEviction(node, before == null ? now : before.time()));
            return Duration.ZERO;
        }
        Duration delay = Duration.ofMillis((long) Math.min(1000 / rate, MAX_DELAY.toMillis()));
        Duration left = Duration.between(now, before.time().plus(delay));
        if (left.isPositive()) {
            return left;
        }
        lastEvictionByZone.put(zone, new LastEviction(node, now));
        return Duration.ZERO;
    }
}
