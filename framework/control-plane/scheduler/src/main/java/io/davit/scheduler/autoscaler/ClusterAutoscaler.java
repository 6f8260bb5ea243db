package io.davit.scheduler.autoscaler;

import static java.util.stream.Collectors.toSet;

import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.scheduler.Scheduler;
import io.davit.scheduler.cluster.Listers;
import io.davit.scheduler.plugin.FilterPlugin;
import io.davit.scheduler.profile.Profile;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scales node groups up for unschedulable pods and down when nodes are underutilized, like Cluster Autoscaler.
 *
 * @see <a href="https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md">Cluster Autoscaler</a>
 */
public final class ClusterAutoscaler implements Controller {

    static final String COMPONENT_NAME = "cluster-autoscaler";
    private static final Logger LOG = LoggerFactory.getLogger(ClusterAutoscaler.class);
    private static final Key QUEUE_KEY = new Key(null, "node-groups");
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(10);
    private static final String NOT_READY_TAINT_KEY = "node.kubernetes.io/not-ready";

    /** The maximum time for a new machine to join. */
    private static final Duration MAX_PROVISION_TIME = Duration.ofMinutes(15);

    /** The maximum number of empty nodes removed at once. Other nodes are drained one at a time. */
    private static final int MAX_SCALE_DOWN_PARALLELISM = 10;

    private final List<NodeGroup> nodeGroups;
    private final CloudProvider cloudProvider;
    private final ScaleDownDelays scaleDownDelays;

    public ClusterAutoscaler(List<NodeGroup> nodeGroups, CloudProvider cloudProvider, ScaleDownDelays scaleDownDelays) {
        this.nodeGroups = List.copyOf(nodeGroups);
        this.cloudProvider = cloudProvider;
        this.scaleDownDelays = scaleDownDelays;
    }

    @Override
    public String name() {
        return COMPONENT_NAME;
    }

    @Override
    public Reconciler start(Cluster cluster) {
        AutoscalerLoop scan = new AutoscalerLoop(cluster);
        cluster.enqueue(QUEUE_KEY);
        return key -> {
            scan.runOnce();
            return Result.requeueAfter(SCAN_INTERVAL);
        };
    }

    /** The autoscaler's state for one cluster, kept between scans. */
    private final class AutoscalerLoop {

        private final Cluster cluster;
        private final Cache<Node> nodes;
        private final Cache<Pod> pods;
        private final Listers listers;
        private final List<FilterPlugin.NamedFilter> filters =
                Profile.defaults(Scheduler.DEFAULT_SCHEDULER_NAME).filters();
        private final NodeDrainer nodeRemoval;
        private final Map<String, Instant> provisioningNodes = new HashMap<>();
        private final Map<String, String> noScaleUpReasons = new HashMap<>();
        private Map<String, Instant> unneededSince = Map.of();
        private Instant lastScaleUpTime = Instant.MIN;

        AutoscalerLoop(Cluster cluster) {
            this.cluster = cluster;
            this.nodes = cluster.cache(Node.class);
            this.pods = cluster.cache(Pod.class);
            this.listers = Listers.of(cluster);
            this.nodeRemoval = new NodeDrainer(cluster, cloudProvider);
        }

        void runOnce() {
            Instant now = cluster.now();
            List<Node> existing = nodes.all();
            List<Pod> all = pods.all();
            Set<String> names =
                    existing.stream().map(node -> node.getMetadata().getName()).collect(toSet());
            Set<String> ready = existing.stream()
                    .filter(ClusterAutoscaler::isReady)
                    .map(node -> node.getMetadata().getName())
                    .collect(toSet());
            provisioningNodes
                    .entrySet()
                    .removeIf(each -> ready.contains(each.getKey())
                            || each.getValue().plus(MAX_PROVISION_TIME).isBefore(now));
            names.addAll(provisioningNodes.keySet());
            List<Node> remaining = existing.stream()
                    .filter(node -> !NodeDrainer.isBeingRemoved(node))
                    .toList();
            boolean scaledUp = scaleUp(withUpcomingNodes(remaining), all, names, now);
            existing.stream()
                    .filter(NodeDrainer::isBeingRemoved)
                    .forEach(node -> nodeRemoval.continueRemoval(node, all));
            if (!scaledUp
                    && lastScaleUpTime.plus(scaleDownDelays.delayAfterAdd()).isBefore(now)) {
                scaleDown(remaining, all, now, remaining.size() < existing.size());
            }
        }

        /** Returns the given nodes plus the upcoming ones, as they will be once ready. */
        private List<Node> withUpcomingNodes(List<Node> remaining) {
            Map<String, Node> fresh = new HashMap<>();
            nodeGroups.forEach(group ->
                    group.nodes().forEach(node -> fresh.put(node.getMetadata().getName(), node)));
            List<Node> upcoming = new ArrayList<>();
            remaining.stream()
                    .filter(node ->
                            !provisioningNodes.containsKey(node.getMetadata().getName()))
                    .forEach(upcoming::add);
            provisioningNodes.keySet().forEach(name -> upcoming.add(fresh.get(name)));
            return upcoming;
        }

        private boolean scaleUp(List<Node> upcoming, List<Pod> all, Set<String> names, Instant now) {
            List<Pod> unschedulablePods =
                    all.stream().filter(ClusterAutoscaler::isUnschedulable).toList();
            noScaleUpReasons
                    .keySet()
                    .retainAll(unschedulablePods.stream()
                            .map(pod -> pod.getMetadata().getUid())
                            .toList());
            if (unschedulablePods.isEmpty()) {
                return false;
            }
            ScaleUpPlan scaleUpPlan = ScaleUpPlan.compute(
                    unschedulablePods,
                    names,
                    nodeGroups,
                    () -> new SchedulingSimulation(upcoming, all, listers, filters));
            scaleUpPlan.expansion().ifPresent(expansion -> {
                LOG.info("node group {} grows: {}", expansion.group().name(), expansion);
                lastScaleUpTime = now;
                expansion.nodes().forEach(node -> {
                    String name = node.getMetadata().getName();
                    provisioningNodes.put(name, now);
                    cloudProvider.startNode(name);
                });
                scaleUpPlan
                        .triggeringPods()
                        .forEach(pod ->
                                recordEvent(pod, "TriggeredScaleUp", "pod triggered scale-up: [{" + expansion + "}]"));
            });
            scaleUpPlan.rejectionReasons().forEach((pod, reasons) -> {
                if (!reasons.equals(noScaleUpReasons.put(pod.getMetadata().getUid(), reasons))) {
                    recordEvent(pod, "NotTriggerScaleUp", "pod didn't trigger scale-up: " + reasons);
                }
            });
            return scaleUpPlan.expansion().isPresent();
        }

        private void recordEvent(Pod pod, String reason, String message) {
            cluster.events().from(COMPONENT_NAME).normal(pod, reason, message);
        }

        private void scaleDown(List<Node> remaining, List<Pod> all, Instant now, boolean deletionInProgress) {
            List<Node> ready =
                    remaining.stream().filter(ClusterAutoscaler::isReady).toList();
            UnneededNodes nodes = UnneededNodes.compute(
                    ready,
                    all,
                    nodeGroups,
                    listers.disruptionBudgets().all(),
                    new SchedulingSimulation(ready, all, listers, filters));
            LOG.debug("idle nodes: {}, others: {}", nodes.podsByUnneededNode().keySet(), nodes.unremovableReasons());
            Map<String, Instant> since = new HashMap<>();
            nodes.podsByUnneededNode().keySet().forEach(name -> since.put(name, unneededSince.getOrDefault(name, now)));
            unneededSince = since;
            if (deletionInProgress) {
                return;
            }
            List<Node> removable = ready.stream()
                    .filter(node -> {
                        Instant from = since.get(node.getMetadata().getName());
                        return from != null
                                && !from.plus(scaleDownDelays.unneededTime()).isAfter(now);
                    })
                    .toList();
            List<Node> empty = removable.stream()
                    .filter(node -> nodes.podsByUnneededNode()
                            .getOrDefault(node.getMetadata().getName(), List.of())
                            .isEmpty())
                    .limit(MAX_SCALE_DOWN_PARALLELISM)
                    .toList();
            (empty.isEmpty() ? removable.stream().limit(1).toList() : empty).forEach(node -> {
                LOG.info("node {} is unneeded", node.getMetadata().getName());
                nodeRemoval.startRemoval(node);
            });
        }
    }

    /** Returns whether the pod is unschedulable and is not waiting for preemption. */
    private static boolean isUnschedulable(Pod pod) {
        String node = pod.getSpec().getNodeName();
        return (node == null || node.isEmpty())
                && pod.getMetadata().getDeletionTimestamp() == null
                && pod.getStatus() != null
                && pod.getStatus().getNominatedNodeName() == null
                && !EvictionRules.isExpendable(pod)
                && pod.getStatus().getConditions().stream()
                        .anyMatch(each -> "PodScheduled".equals(each.getType())
                                && "False".equals(each.getStatus())
                                && "Unschedulable".equals(each.getReason()));
    }

    /** Returns whether the node is ready and has lost its not-ready taint, which lingers briefly. */
    private static boolean isReady(Node node) {
        return node.getStatus() != null
                && node.getSpec().getTaints().stream().noneMatch(taint -> NOT_READY_TAINT_KEY.equals(taint.getKey()))
                && node.getStatus().getConditions().stream()
                        .anyMatch(each -> "Ready".equals(each.getType()) && "True".equals(each.getStatus()));
    }
}
