package io.davit.controllers.nodes;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.PodStates;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The pod garbage collector. It deletes pods on deleted or out-of-service nodes, unscheduled terminating pods, and the
 * oldest terminated pods above a threshold.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-garbage-collection">Garbage
 *     collection of Pods</a>
 */
public final class PodGcController implements Controller {

    /** The default of {@code --terminated-pod-gc-threshold}, the number of terminated pods to keep. */
    public static final int DEFAULT_TERMINATED_POD_THRESHOLD = 12_500;

    private static final Duration QUARANTINE_TIME = Duration.ofSeconds(40);
    private static final Duration GC_PERIOD = Duration.ofSeconds(20);
    private static final String TERMINATED_INDEX = "ended";
    private static final PodDisruptor.DisruptionCause ORPHANED =
            new PodDisruptor.DisruptionCause("DeletionByPodGC", "PodGC: node no longer exists");

    /** The single queue key for all terminated pods. */
    private static final Key TERMINATED_PODS_KEY = new Key(null, TERMINATED_INDEX);

    private final int terminatedPodThreshold;

    /**
     * @param terminatedPodThreshold the number of terminated pods to keep; 0 for no limit
     */
    public PodGcController(int terminatedPodThreshold) {
        this.terminatedPodThreshold = terminatedPodThreshold;
    }

    @Override
    public String name() {
        return "pod-garbage-collector-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Collector collector = new Collector(cluster);
        return ControllerClient.requeueOnConflict(
                key -> key.equals(TERMINATED_PODS_KEY) ? collector.collectTerminated() : collector.sync(key));
    }

    /** The action to take on a pod. */
    enum Action {
        KEEP,

        /** The pod's node does not exist, possibly only temporarily. */
        ORPHANED,
        DELETE
    }

    /**
     * @param node the pod's node; null if there is none
     */
    static Action decideAction(Pod pod, @Nullable Node node) {
        boolean deleted = pod.getMetadata().getDeletionTimestamp() != null;
        if (PodReadinessMarker.boundNodeNames(pod).isEmpty()) {
            return deleted ? Action.DELETE : Action.KEEP;
        }
        if (node == null) {
            return Action.ORPHANED;
        }
        return deleted && NodeTaints.isOutOfService(node) ? Action.DELETE : Action.KEEP;
    }

    /** Returns the terminated pods above the threshold: evicted ones first, then the oldest. */
    static List<Pod> excessPods(Collection<Pod> terminated, int terminatedPodThreshold) {
        return terminated.stream()
                .sorted(Comparator.comparing(
                                (Pod pod) -> !"Evicted".equals(pod.getStatus().getReason()))
                        .thenComparing(pod -> pod.getMetadata().getCreationTimestamp())
                        .thenComparing(pod -> pod.getMetadata().getName()))
                .limit(Math.max(0, terminated.size() - terminatedPodThreshold))
                .toList();
    }

    private final class Collector {

        private final Cluster cluster;
        private final PodDisruptor podDisruptor;
        private final Cache<Node> nodes;
        private final Cache<Pod> pods;

        /** When each node was first found to be missing. */
        private final Map<String, Instant> nodeMissingSince = new ConcurrentHashMap<>();

        private Instant lastGcTime = Instant.MIN;

        Collector(Cluster cluster) {
            this.cluster = cluster;
            this.podDisruptor = new PodDisruptor(cluster);
            this.nodes = cluster.watchAll(Node.class, node -> List.of());
            cluster.indexed(
                    Pod.class,
                    TERMINATED_INDEX,
                    pod -> PodStates.isTerminal(pod) ? List.of(TERMINATED_INDEX) : List.of());
            this.pods = cluster.indexed(Pod.class, PodReadinessMarker.NODE_INDEX, PodReadinessMarker.NODE_INDEXER);
            cluster.watchAll(Pod.class, this::affectedKeys);
            nodes.onChange(change -> {
                Node node = change.object();
                String name = node.getMetadata().getName();
                if (change.after() != null) {
                    nodeMissingSince.remove(name);
                }
                if (change.after() == null || NodeTaints.isOutOfService(node)) {
                    pods.find(PodReadinessMarker.NODE_INDEX, name).forEach(pod -> cluster.enqueue(Key.of(pod)));
                }
            });
        }

        private Collection<Key> affectedKeys(Pod pod) {
            List<Key> keys = new ArrayList<>();
            if (decideAction(pod, nodeOf(pod)) != Action.KEEP) {
                keys.add(Key.of(pod));
            }
            if (terminatedPodThreshold > 0 && PodStates.isTerminal(pod)) {
                keys.add(TERMINATED_PODS_KEY);
            }
            return keys;
        }

        private @Nullable Node nodeOf(Pod pod) {
            return PodReadinessMarker.boundNodeNames(pod).stream()
                    .flatMap(name -> nodes.get(new Key(null, name)).stream())
                    .findFirst()
                    .orElse(null);
        }

        Result sync(Key key) {
            Optional<Pod> pod = pods.get(key);
            return switch (pod.map(found -> decideAction(found, nodeOf(found))).orElse(Action.KEEP)) {
                case KEEP -> Result.done();
                case DELETE -> deletePod(pod.orElseThrow());
                case ORPHANED -> collectOrphaned(pod.orElseThrow());
            };
        }

        /** Deletes a pod. For one that was never scheduled, its finalizers first get some time to be removed. */
        private Result deletePod(Pod pod) {
            Instant end =
                    Instant.parse(pod.getMetadata().getDeletionTimestamp()).plus(GC_PERIOD);
            if (PodReadinessMarker.boundNodeNames(pod).isEmpty() && end.isAfter(cluster.now())) {
                return Result.requeueAfter(Duration.between(cluster.now(), end));
            }
            podDisruptor.forceDelete(pod, null);
            return Result.done();
        }

        private Result collectOrphaned(Pod pod) {
            String node = Objects.requireNonNull(pod.getSpec().getNodeName());
            Instant end =
                    nodeMissingSince.computeIfAbsent(node, any -> cluster.now()).plus(QUARANTINE_TIME);
            if (end.isAfter(cluster.now())) {
                return Result.requeueAfter(Duration.between(cluster.now(), end));
            }
            if (cluster.api().get(Node.class, null, node).isEmpty()) {
                podDisruptor.forceDelete(pod, ORPHANED);
            }
            return Result.done();
        }

        /** Deletes excess terminated pods, periodically rather than on every termination. */
        Result collectTerminated() {
            Instant next = lastGcTime.equals(Instant.MIN) ? lastGcTime : lastGcTime.plus(GC_PERIOD);
            if (next.isAfter(cluster.now())) {
                return Result.requeueAfter(Duration.between(cluster.now(), next));
            }
            lastGcTime = cluster.now();
            excessPods(pods.find(TERMINATED_INDEX, TERMINATED_INDEX), terminatedPodThreshold)
                    .forEach(pod -> podDisruptor.forceDelete(pod, null));
            return Result.done();
        }
    }
}
