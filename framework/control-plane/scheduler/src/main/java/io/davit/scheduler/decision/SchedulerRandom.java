package io.davit.scheduler.decision;

import io.davit.scheduler.cluster.NodeInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;

/** The scheduler's source of randomness. The same seed produces the same sequence of decisions. */
public final class SchedulerRandom {

    private final RandomGenerator random;
    private int nextStartNodeIndex;

    public SchedulerRandom(long seed) {
        this.random = new Random(seed);
    }

    /** Picks one of several equally good candidates. */
    <T> T pickOne(List<T> candidates) {
        return candidates.get(candidates.size() == 1 ? 0 : random.nextInt(candidates.size()));
    }

    /** Returns the nodes, starting at a random offset. */
    List<NodeInfo> rotateRandomly(List<NodeInfo> nodes) {
        List<NodeInfo> moved = new ArrayList<>(nodes);
        Collections.rotate(moved, nodes.isEmpty() ? 0 : random.nextInt(nodes.size()));
        return moved;
    }

    /** Returns the index at which the next search starts: after the last node that was checked. */
    int nextStartIndex(int nodeCount) {
        return nextStartNodeIndex % nodeCount;
    }

    void recordEvaluatedNodes(int nodeCount) {
        nextStartNodeIndex = (nextStartNodeIndex + nodeCount) & Integer.MAX_VALUE;
    }
}
