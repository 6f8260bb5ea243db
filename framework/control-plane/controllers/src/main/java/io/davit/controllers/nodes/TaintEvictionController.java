package io.davit.controllers.nodes;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.PodStates;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.scheduler.predicates.Taints;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Evicts pods from nodes with a {@code NoExecute} taint that they do not tolerate, or whose toleration has expired.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions">Taint-based
 *     evictions</a>
 */
public final class TaintEvictionController implements Controller {

    private static final String NAME = "taint-eviction-controller";
    private static final PodDisruptor.DisruptionCause DISRUPTION_CAUSE = new PodDisruptor.DisruptionCause(
            "DeletionByTaintManager", "Taint manager: deleting due to NoExecute taint");

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Map<Key, Instant> taintedSince = new ConcurrentHashMap<>();
        Cache<Pod> pods = cluster.indexed(Pod.class, PodReadinessMarker.NODE_INDEX, PodReadinessMarker.NODE_INDEXER);
        Cache<Node> nodes = cluster.watchAll(
                Node.class,
                node -> noExecuteTaints(node).isEmpty()
                        ? List.of()
                        : pods
                                .find(
                                        PodReadinessMarker.NODE_INDEX,
                                        node.getMetadata().getName())
                                .stream()
                                .map(Key::of)
                                .toList());
        cluster.watch(
                Pod.class,
                pod -> PodReadinessMarker.boundNodeNames(pod).stream()
                                .flatMap(name -> nodes.get(new Key(null, name)).stream())
                                .allMatch(node -> noExecuteTaints(node).isEmpty())
                        ? null
                        : Key.of(pod));
        PodDisruptor podDisruptor = new PodDisruptor(cluster);
        return ControllerClient.requeueOnConflict(key -> {
            Optional<Pod> pod = pods.get(key)
                    .filter(each -> each.getMetadata().getDeletionTimestamp() == null && !PodStates.isTerminal(each));
            List<Taint> taints = pod.stream()
                    .flatMap(each -> PodReadinessMarker.boundNodeNames(each).stream())
                    .flatMap(name -> nodes.get(new Key(null, name)).stream())
                    .flatMap(node -> noExecuteTaints(node).stream())
                    .toList();
            Optional<Duration> timeout = pod.isEmpty() || taints.isEmpty()
                    ? Optional.empty()
                    : tolerationTime(taints, pod.get().getSpec().getTolerations());
            if (timeout.isEmpty()) {
                if (taintedSince.remove(key) != null && pod.isPresent()) {
                    recordEvent(cluster, pod.get(), "Cancelling deletion of Pod " + key);
                }
                return Result.done();
            }
            Instant end =
                    taintedSince.computeIfAbsent(key, any -> cluster.now()).plus(timeout.get());
            if (end.isAfter(cluster.now())) {
                return Result.requeueAfter(Duration.between(cluster.now(), end));
            }
            recordEvent(cluster, pod.get(), "Marking for deletion Pod " + key);
            podDisruptor.evict(pod.get(), DISRUPTION_CAUSE);
            taintedSince.remove(key);
            return Result.done();
        });
    }

    /** Returns how long the pod tolerates the taints; empty for indefinitely. */
    static Optional<Duration> tolerationTime(List<Taint> taints, List<Toleration> tolerations) {
        if (Taints.findUntolerated(taints, tolerations, List.of(Taints.NO_EXECUTE))
                .isPresent()) {
            return Optional.of(Duration.ZERO);
        }
        return tolerations.stream()
                .filter(toleration -> taints.stream().anyMatch(taint -> Taints.tolerates(toleration, taint)))
                .map(Toleration::getTolerationSeconds)
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .map(seconds -> Duration.ofSeconds(Math.max(0, seconds)));
    }

    private static List<Taint> noExecuteTaints(Node node) {
        return node.getSpec() == null
                ? List.of()
                : node.getSpec().getTaints().stream()
                        .filter(taint -> taint.getEffect().equals(Taints.NO_EXECUTE))
                        .toList();
    }

    private static void recordEvent(Cluster cluster, Pod pod, String message) {
        cluster.events().from(NAME).normal(pod, "TaintManagerEviction", message);
    }
}
