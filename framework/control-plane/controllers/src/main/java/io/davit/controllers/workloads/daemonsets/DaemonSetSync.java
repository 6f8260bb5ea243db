package io.davit.controllers.workloads.daemonsets;

import static io.davit.controllers.workloads.ReplicaCounts.nullIfZero;
import static io.davit.controllers.workloads.ReplicaCounts.orZero;

import io.davit.controllers.workloads.ControlledObjects;
import io.davit.controllers.workloads.PodControl;
import io.davit.controllers.workloads.PodStates;
import io.davit.controllers.workloads.ReplicaCounts;
import io.davit.controllers.workloads.revisions.ControllerHistory;
import io.davit.operator.Events;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller.Result;
import io.davit.operator.runtime.api.Unreadable;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDaemonSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One sync of a DaemonSet, node by node. */
final class DaemonSetSync {

    private static final int BURST_REPLICAS = 250;

    private final Cluster cluster;
    private final DaemonSet daemonSet;
    private final ControlledObjects<DaemonSet, Pod> pods;
    private final ControllerHistory<DaemonSet> history;
    private final PodControl<DaemonSet> podControl;
    private final FailureBackoff backoff;
    private final Instant now;
    private final ControllerHistory.Revisions revisions;
    private final Set<String> currentRevisionHashes;
    private final List<Node> nodes;
    private List<NodeState> nodeStates;
    private final List<Pod> podsToCreate = new ArrayList<>();
    private final List<Pod> podsToDelete = new ArrayList<>();
    private final List<Instant> backoffExpiries = new ArrayList<>();

    DaemonSetSync(
            Cluster cluster,
            DaemonSet daemonSet,
            List<Node> nodes,
            ControlledObjects<DaemonSet, Pod> pods,
            ControllerHistory<DaemonSet> history,
            PodControl<DaemonSet> podControl,
            FailureBackoff backoff) {
        this.cluster = cluster;
        this.daemonSet = daemonSet;
        this.pods = pods;
        this.history = history;
        this.podControl = podControl;
        this.backoff = backoff;
        this.now = cluster.now();
        this.revisions = history.syncRevisions(daemonSet, orZero(status().getCollisionCount()));
        this.currentRevisionHashes = history.currentRevisionHashes(daemonSet, revisions);
        this.nodes = nodes;
        this.nodeStates = computeNodeStates();
    }

    /**
     * A node.
     *
     * @param podsIncludingTerminating the pods of this DaemonSet on it, the oldest first, including those that are still terminating
     * @param pods the same without the terminating ones
     */
    private record NodeState(
            String node,
            boolean shouldRun,
            boolean shouldContinueRunning,
            List<Pod> podsIncludingTerminating,
            List<Pod> pods) {}

    private List<NodeState> computeNodeStates() {
        Map<String, List<Pod>> byNode = pods.claimObjects(daemonSet).stream()
                .filter(pod -> !(pods.isDeleted(pod) && PodStates.isTerminal(pod)))
                .sorted(Comparator.comparing((Pod pod) -> !PodStates.isScheduled(pod))
                        .thenComparing(pod -> pod.getMetadata().getCreationTimestamp())
                        .thenComparing(this::isUpdated)
                        .thenComparing(pod -> pod.getMetadata().getName()))
                .collect(Collectors.groupingBy(DaemonSetPods::targetNode));
        // The taints of an unreadable node may be missing, so its pods are neither created nor deleted.
        return nodes.stream()
                .filter(node -> Unreadable.findMarker(node).isEmpty())
                .map(node -> {
                    String name = node.getMetadata().getName();
                    List<Pod> existing = byNode.getOrDefault(name, List.of());
                    return new NodeState(
                            name,
                            DaemonSetPods.shouldRun(daemonSet, node),
                            DaemonSetPods.shouldContinueRunning(daemonSet, node),
                            existing,
                            existing.stream()
                                    .filter(pod -> !pods.isDeleted(pod))
                                    .toList());
                })
                .toList();
    }

    private DaemonSetStatus status() {
        return daemonSet.getStatus() == null ? new DaemonSetStatus() : daemonSet.getStatus();
    }

    Result sync() {
        nodeStates.forEach(this::syncNode);
        podsToDelete.addAll(podsWithoutNode());
        if (podsToCreate.isEmpty() && podsToDelete.isEmpty() && isRollingUpdate()) {
            performRollingUpdate();
        }
        podControl.delete(daemonSet, podsToDelete.stream().limit(BURST_REPLICAS).toList());
        podControl.create(daemonSet, podsToCreate.stream().limit(BURST_REPLICAS).toList());
        nodeStates = computeNodeStates();
        updateStatus();
        Stream<Instant> available = nodeStates.stream()
                .flatMap(nodeState -> nodeState.pods().stream())
                .flatMap(pod ->
                        PodStates.availableAt(pod, orZero(daemonSet.getSpec().getMinReadySeconds())).stream());
        return Stream.concat(available, backoffExpiries.stream())
                .filter(time -> time.isAfter(now))
                .min(Comparator.naturalOrder())
                .map(time -> Result.requeueAfter(Duration.between(now, time)))
                .orElse(Result.done());
    }

    /** Pods that wait for a node that no longer exists. The pod garbage collector deletes only those that were bound to it. */
    private List<Pod> podsWithoutNode() {
        Set<String> names =
                nodes.stream().map(node -> node.getMetadata().getName()).collect(Collectors.toSet());
        return pods.claimObjects(daemonSet).stream()
                .filter(pod -> !PodStates.isScheduled(pod) && !pods.isDeleted(pod))
                .filter(pod ->
                        !DaemonSetPods.targetNode(pod).isEmpty() && !names.contains(DaemonSetPods.targetNode(pod)))
                .toList();
    }

    private void syncNode(NodeState nodeState) {
        if (!nodeState.shouldRun() && !nodeState.shouldContinueRunning()) {
            podsToDelete.addAll(nodeState.pods());
            return;
        }
        boolean delayed = false;
        for (Pod pod : nodeState.pods()) {
            if (PodStates.isTerminal(pod)) {
                delayed |= !deleteFinishedPod(pod, nodeState.node());
            }
        }
        List<Pod> running = nodeState.pods().stream()
                .filter(pod -> !PodStates.isTerminal(pod))
                .toList();
        boolean surges = maxSurge(1) > 0;
        // Without surge two pods never run on a node: the next is created when the last has terminated.
        if (nodeState.shouldRun() && !delayed && (surges ? running : nodeState.podsIncludingTerminating()).isEmpty()) {
            queuePodCreation(nodeState);
        }
        if (!surges) {
            running.stream().skip(1).forEach(podsToDelete::add);
            return;
        }
        List<Pod> updated = running.stream().filter(this::isUpdated).toList();
        List<Pod> old = running.stream().filter(pod -> !isUpdated(pod)).toList();
        updated.stream().skip(1).forEach(podsToDelete::add);
        old.stream().skip(1).forEach(podsToDelete::add);
        if (!updated.isEmpty()
                && !old.isEmpty()
                && (!PodStates.isReady(old.getFirst()) || isAvailable(updated.getFirst()))) {
            podsToDelete.add(old.getFirst());
        }
    }

    /** Returns false if the pod stays until the backoff of its node ends. */
    private boolean deleteFinishedPod(Pod pod, String node) {
        boolean failed = PodStates.phase(pod).equals("Failed");
        Optional<Instant> delay = failed ? backoff.checkOrStartBackoff(daemonSet, node, now) : Optional.empty();
        if (delay.isPresent()) {
            backoffExpiries.add(delay.get());
            return false;
        }
        String message = "Found %s daemon pod %s on node %s, will try to %s it"
                .formatted(failed ? "failed" : "succeeded", Key.of(pod), node, failed ? "kill" : "delete");
        cluster.events()
                .from(DaemonSetController.EVENT_SOURCE)
                .record(
                        daemonSet,
                        failed ? Events.Type.WARNING : Events.Type.NORMAL,
                        failed ? "FailedDaemonPod" : "SucceededDaemonPod",
                        message);
        podsToDelete.add(pod);
        return true;
    }

    private void queuePodCreation(NodeState nodeState) {
        podsToCreate.add(
                DaemonSetPods.build(daemonSet, nodeState.node(), ControllerHistory.hash(revisions.updateRevision())));
    }

    private boolean isRollingUpdate() {
        return !"OnDelete".equals(daemonSet.getSpec().getUpdateStrategy().getType());
    }

    private int maxSurge(int desired) {
        RollingUpdateDaemonSet limits = daemonSet.getSpec().getUpdateStrategy().getRollingUpdate();
        return limits == null || !isRollingUpdate()
                ? 0
                : ReplicaCounts.resolveIntOrPercent(limits.getMaxSurge(), desired, true);
    }

    private int maxUnavailable(int desired) {
        RollingUpdateDaemonSet limits = daemonSet.getSpec().getUpdateStrategy().getRollingUpdate();
        return Math.max(
                Math.min(1, desired),
                limits == null ? 1 : ReplicaCounts.resolveIntOrPercent(limits.getMaxUnavailable(), desired, true));
    }

    private int desiredNumberScheduled() {
        return (int) nodeStates.stream().filter(NodeState::shouldRun).count();
    }

    /** Replaces the pods of older revisions. An unavailable one is replaced at once, the others within the strategy's limit. */
    private void performRollingUpdate() {
        List<NodeState> used = nodeStates.stream()
                .filter(nodeState -> nodeState.shouldRun()
                        || !nodeState.podsIncludingTerminating().isEmpty())
                .toList();
        List<NodeState> outdated = used.stream()
                .filter(nodeState -> nodeState.pods().size() == 1
                        && !isUpdated(nodeState.pods().getFirst()))
                .toList();
        long available = used.stream()
                .filter(nodeState -> nodeState.pods().stream().anyMatch(this::isAvailable))
                .count();
        int desired = desiredNumberScheduled();
        if (maxSurge(desired) == 0) {
            long budget = maxUnavailable(desired) - (used.size() - available);
            for (NodeState nodeState : outdated) {
                if (!isAvailable(nodeState.pods().getFirst()) || budget-- > 0) {
                    podsToDelete.add(nodeState.pods().getFirst());
                }
            }
            return;
        }
        long budget = maxSurge(desired)
                - used.stream().filter(nodeState -> nodeState.pods().size() > 1).count();
        long surplus = available - desired;
        for (NodeState nodeState : outdated) {
            Pod old = nodeState.pods().getFirst();
            if (nodeState.shouldRun() && (!isAvailable(old) || budget-- > 0)) {
                queuePodCreation(nodeState);
            } else if (!nodeState.shouldRun() && isAvailable(old) && surplus-- > 0) {
                podsToDelete.add(old);
            }
        }
    }

    private boolean isUpdated(Pod pod) {
        return DaemonSetPods.isUpdated(daemonSet, pod, currentRevisionHashes);
    }

    private boolean isAvailable(Pod pod) {
        return PodStates.availableAt(pod, orZero(daemonSet.getSpec().getMinReadySeconds()))
                .filter(time -> !time.isAfter(now))
                .isPresent();
    }

    private void updateStatus() {
        int desired = desiredNumberScheduled();
        int available = countNodes(this::isAvailable);
        DaemonSetStatus status = new DaemonSetStatusBuilder(status())
                .withObservedGeneration(daemonSet.getMetadata().getGeneration())
                .withDesiredNumberScheduled(desired)
                .withCurrentNumberScheduled(countNodes(pod -> true))
                .withNumberMisscheduled((int) nodeStates.stream()
                        .filter(nodeState -> !nodeState.shouldRun()
                                && !nodeState.podsIncludingTerminating().isEmpty())
                        .count())
                .withNumberReady(countNodes(PodStates::isReady))
                .withUpdatedNumberScheduled(nullIfZero(countNodes(this::isUpdated)))
                .withNumberAvailable(nullIfZero(available))
                .withNumberUnavailable(nullIfZero(desired - available))
                .withCollisionCount(nullIfZero(revisions.collisionCount()))
                .build();
        if (!status.equals(daemonSet.getStatus())) {
            pods.replaceStatus(
                    new DaemonSetBuilder(daemonSet).withStatus(status).build());
        }
        cleanUpHistory();
    }

    /** Old revisions that still have pods are kept, and count toward the limit. */
    private void cleanUpHistory() {
        Set<String> hashes = nodeStates.stream()
                .flatMap(nodeState -> nodeState.podsIncludingTerminating().stream())
                .map(DaemonSetPods::revisionHash)
                .collect(Collectors.toSet());
        Set<String> used = revisions.all().stream()
                .filter(each ->
                        !each.equals(revisions.updateRevision()) && hashes.contains(ControllerHistory.hash(each)))
                .map(each -> each.getMetadata().getName())
                .collect(Collectors.toSet());
        int limit = Objects.requireNonNullElse(daemonSet.getSpec().getRevisionHistoryLimit(), 10);
        history.truncateHistory(revisions, used, Math.max(0, limit - used.size()));
    }

    /** Counts the selected nodes by their oldest pod. During a surge, a node is therefore not updated until its old pod has terminated. */
    private int countNodes(Predicate<Pod> condition) {
        return (int) nodeStates.stream()
                .filter(nodeState -> nodeState.shouldRun()
                        && nodeState.podsIncludingTerminating().stream()
                                .limit(1)
                                .anyMatch(condition))
                .count();
    }
}
