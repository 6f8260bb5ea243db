package io.davit.scheduler.autoscaler;

import io.davit.operator.Events.Type;
import io.davit.operator.controller.Cluster;
import io.davit.scheduler.predicates.Taints;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Removes nodes: taints each, evicts its pods, and deletes it once it is empty. Resumes after a restart. */
final class NodeDrainer {

    private static final String TO_BE_DELETED_TAINT_KEY = "ToBeDeletedByClusterAutoscaler";
    private static final String EVENT_REASON = "ScaleDown";

    /** The timeout for evicting a node's pods. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(2);

    private final Cluster cluster;
    private final CloudProvider cloudProvider;

    NodeDrainer(Cluster cluster, CloudProvider cloudProvider) {
        this.cluster = cluster;
        this.cloudProvider = cloudProvider;
    }

    static boolean isBeingRemoved(Node node) {
        return findToBeDeletedTaint(node).isPresent();
    }

    private static Optional<Taint> findToBeDeletedTaint(Node node) {
        return node.getSpec().getTaints().stream()
                .filter(taint -> TO_BE_DELETED_TAINT_KEY.equals(taint.getKey()))
                .findFirst();
    }

    void startRemoval(Node node) {
        cluster.client()
                .nodes()
                .withName(node.getMetadata().getName())
                .edit(each -> new NodeBuilder(each)
                        .editSpec()
                        .addToTaints(new TaintBuilder()
                                .withKey(TO_BE_DELETED_TAINT_KEY)
                                .withValue(Long.toString(cluster.now().getEpochSecond()))
                                .withEffect(Taints.NO_SCHEDULE)
                                .build())
                        .endSpec()
                        .build());
        recordEvent(node, Type.NORMAL, EVENT_REASON, "marked the node as toBeDeleted/unschedulable");
    }

    /** Performs the next step of a node's removal. */
    void continueRemoval(Node node, Collection<Pod> pods) {
        String name = node.getMetadata().getName();
        List<Pod> left = pods.stream()
                .filter(pod -> name.equals(pod.getSpec().getNodeName()) && !EvictionRules.isDaemonSetOrMirrorPod(pod))
                .toList();
        if (left.isEmpty()) {
            cluster.api().delete(node);
            cloudProvider.stopNode(name);
            recordEvent(node, Type.NORMAL, EVENT_REASON, "node removed by cluster autoscaler");
            return;
        }
        List<Pod> remaining = left.stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .toList();
        boolean rejected = false;
        for (Pod pod : remaining) {
            if (cluster.client().pods().resource(pod).evict()) {
                recordEvent(pod, Type.NORMAL, EVENT_REASON, "deleting pod for node scale down");
            } else {
                rejected = true;
            }
        }
        if (rejected && removalStartTime(node).plus(DRAIN_TIMEOUT).isBefore(cluster.now())) {
            cancelRemoval(node);
        }
    }

    private static Instant removalStartTime(Node node) {
        return findToBeDeletedTaint(node)
                .map(Taint::getValue)
                .filter(value -> value.matches("[0-9]{1,12}"))
                .map(value -> Instant.ofEpochSecond(Long.parseLong(value)))
                .orElse(Instant.EPOCH);
    }

    private void cancelRemoval(Node node) {
        cluster.client()
                .nodes()
                .withName(node.getMetadata().getName())
                .edit(each -> new NodeBuilder(each)
                        .editSpec()
                        .removeMatchingFromTaints(taint -> TO_BE_DELETED_TAINT_KEY.equals(taint.getKey()))
                        .endSpec()
                        .build());
        recordEvent(node, Type.WARNING, "ScaleDownFailed", "failed to drain the node, aborting ScaleDown");
    }

    private void recordEvent(HasMetadata object, Type type, String reason, String message) {
        cluster.events().from(ClusterAutoscaler.COMPONENT_NAME).record(object, type, reason, message);
    }
}
