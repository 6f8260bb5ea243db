package io.davit.controllers.nodes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Annotates nodes with the TTL for their cached ConfigMaps and Secrets, which grows with the size of the cluster. */
public final class TtlController implements Controller {

    private static final String TTL_ANNOTATION = "node.alpha.kubernetes.io/ttl";

    /** How long the node count must be stable before nodes are annotated. */
    private static final Duration STABILIZATION_PERIOD = Duration.ofSeconds(5);

    /**
     * @param maxNodes the maximum number of nodes; above it the next step applies, until the count falls below that step's
     *     minimum
     */
    private record TtlBoundary(int minNodes, int maxNodes, int ttlSeconds) {}

    private static final List<TtlBoundary> TTL_BOUNDARIES = List.of(
            new TtlBoundary(0, 100, 0),
            new TtlBoundary(90, 500, 15),
            new TtlBoundary(450, 1000, 30),
            new TtlBoundary(900, 2000, 60),
            new TtlBoundary(1800, Integer.MAX_VALUE, 300));

    @Override
    public String name() {
        return "ttl-controller";
    }

    /** Returns the index of the step that applies to a node count, given the current step. */
    static int nextBoundaryIndex(int step, int nodes) {
        int next = step;
        while (nodes > TTL_BOUNDARIES.get(next).maxNodes()) {
            next++;
        }
        while (nodes < TTL_BOUNDARIES.get(next).minNodes()) {
            next--;
        }
        return next;
    }

    static int ttlSecondsAt(int step) {
        return TTL_BOUNDARIES.get(step).ttlSeconds();
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Node> nodes = cluster.watch(Node.class);
        ClusterSize size = new ClusterSize(cluster, nodes);
        ControllerClient controllerClient = new ControllerClient(cluster.api());
        return ControllerClient.requeueOnConflict(key -> {
            Duration left = size.timeUntilStable();
            if (left.isPositive()) {
                return Result.requeueAfter(left);
            }
            String desired = Integer.toString(ttlSecondsAt(size.boundaryIndex));
            nodes.get(key).filter(node -> !desired.equals(ttlAnnotation(node))).ifPresent(node -> {
                ObjectNode metadata = JsonNodeFactory.instance.objectNode();
                metadata.putObject("annotations").put(TTL_ANNOTATION, desired);
                controllerClient.patchMetadata(node, metadata);
            });
            return Result.done();
        });
    }

    private static String ttlAnnotation(Node node) {
        return Objects.requireNonNullElse(node.getMetadata().getAnnotations(), Map.<String, String>of())
                .getOrDefault(TTL_ANNOTATION, "");
    }

    /** Tracks the number of nodes and when it last changed. */
    private static final class ClusterSize {

        private final Cluster cluster;
        private final Cache<Node> nodes;
        private int nodeCount = -1;
        private Instant lastChangeTime = Instant.EPOCH;
        private volatile int boundaryIndex;

        ClusterSize(Cluster cluster, Cache<Node> nodes) {
            this.cluster = cluster;
            this.nodes = nodes;
        }

        /** Returns the time until the node count is stable. If the TTL changes, all nodes are enqueued. */
        synchronized Duration timeUntilStable() {
            if (nodes.size() != nodeCount) {
                nodeCount = nodes.size();
                lastChangeTime = cluster.now();
            }
            Duration left = Duration.between(cluster.now(), lastChangeTime.plus(STABILIZATION_PERIOD));
            if (!left.isPositive() && nextBoundaryIndex(boundaryIndex, nodeCount) != boundaryIndex) {
                boundaryIndex = nextBoundaryIndex(boundaryIndex, nodeCount);
                nodes.all().forEach(node -> cluster.enqueue(Key.of(node)));
            }
            return left;
        }
    }
}
