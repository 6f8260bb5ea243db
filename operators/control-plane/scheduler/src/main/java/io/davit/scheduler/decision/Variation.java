package io.davit.scheduler.decision;

import io.davit.scheduler.cluster.NodeState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;

/** What decisions on the same state may differ in. The same seed gives the same decisions, one after the other. */
public final class Variation {

    private final RandomGenerator random;
    private int start;

    public Variation(long seed) {
        this.random = new Random(seed);
    }

    /** One of several that are equally good. */
    <T> T oneOf(List<T> equal) {
        return equal.get(equal.size() == 1 ? 0 : random.nextInt(equal.size()));
    }

    /** The same nodes, beginning anywhere. */
    List<NodeState> shuffled(List<NodeState> nodes) {
        List<NodeState> moved = new ArrayList<>(nodes);
        Collections.rotate(moved, nodes.isEmpty() ? 0 : random.nextInt(nodes.size()));
        return moved;
    }

    /** Where among so many nodes the next search begins: behind the last one that was looked at. */
    int start(int nodes) {
        return start % nodes;
    }

    void lookedAt(int nodes) {
        start = (start + nodes) & Integer.MAX_VALUE;
    }
}
