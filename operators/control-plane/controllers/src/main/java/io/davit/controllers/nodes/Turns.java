package io.davit.controllers.nodes;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Has the nodes of a zone lose their pods one after the other. */
final class Turns {

    private static final Duration LONGEST = Duration.ofDays(1);

    private final Map<String, Turn> last = new HashMap<>();

    private record Turn(String node, Instant at) {}

    /**
     * How long a node has to wait for its turn. Without a wait it has it, and keeps it until another one comes.
     *
     * @param rate turns a second, above 0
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
