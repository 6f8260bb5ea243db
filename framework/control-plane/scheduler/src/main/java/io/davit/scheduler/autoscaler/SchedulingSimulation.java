package io.davit.scheduler.autoscaler;

import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.Listers;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.cluster.SchedulerCache;
import io.davit.scheduler.plugin.FilterPlugin;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.davit.scheduler.plugin.FilterRunner;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Simulates scheduling on a snapshot of nodes and pods, without preemption. */
final class SchedulingSimulation {

    private final SchedulerCache schedulerCache = new SchedulerCache();
    private final Listers listers;
    private final List<FilterPlugin.NamedFilter> filters;

    SchedulingSimulation(
            Collection<Node> nodes, Collection<Pod> pods, Listers listers, List<FilterPlugin.NamedFilter> filters) {
        this.listers = listers;
        this.filters = filters;
        nodes.forEach(schedulerCache::put);
        pods.stream().filter(SchedulerCache::consumesResources).forEach(schedulerCache::put);
    }

    void addNode(Node node) {
        schedulerCache.put(node);
    }

    void removeNode(String node) {
        schedulerCache.removeNode(node);
    }

    /** Places the pod on a node that fits it, if any, and returns the node's name. */
    Optional<String> schedule(Pod pod) {
        PodInfo podInfo = unassignedPodInfo(pod);
        ClusterSnapshot cluster = schedulerCache.snapshot(listers);
        FilterRunner filterRunner = FilterRunner.of(podInfo, cluster, filters);
        if (filterRunner.preFilterRejection().isPresent()) {
            return Optional.empty();
        }
        Optional<String> node = cluster.nodes().stream()
                .filter(filterRunner::isFeasible)
                .map(NodeInfo::name)
                .findFirst();
        node.ifPresent(name -> schedulerCache.assign(podInfo, name));
        return node;
    }

    /**
     * Removes a node if its pods fit on other nodes, and moves them there.
     *
     * @param pods the pods to reschedule; the others are removed with the node
     * @param destinationNodes receives the names of the destination nodes
     * @return whether the node was removed
     */
    boolean tryDrain(Node node, Collection<Pod> pods, Collection<String> destinationNodes) {
        schedulerCache.removeNode(node.getMetadata().getName());
        List<Pod> moved = new ArrayList<>();
        List<String> targets = new ArrayList<>();
        for (Pod pod : pods) {
            Optional<String> target = schedule(pod);
            if (target.isEmpty()) {
                moved.forEach(each -> schedulerCache.assign(
                        PodInfo.of(each), node.getMetadata().getName()));
                schedulerCache.put(node);
                return false;
            }
            moved.add(pod);
            targets.add(target.get());
        }
        destinationNodes.addAll(targets);
        return true;
    }

    /** Returns why the pod does not fit the node, or an empty list if it does. */
    List<String> rejectionReasons(Pod pod, String node) {
        ClusterSnapshot cluster = schedulerCache.snapshot(listers);
        FilterRunner filterRunner = FilterRunner.of(unassignedPodInfo(pod), cluster, filters);
        return filterRunner
                .preFilterRejection()
                .map(List::of)
                .orElseGet(() -> cluster.nodes().stream()
                        .filter(each -> each.name().equals(node))
                        .flatMap(each -> filterRunner.rejectionReasons(each).stream())
                        .map(Reason::message)
                        .toList());
    }

    NodeInfo nodeInfo(String name) {
        return schedulerCache.nodes().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the pod's requirements, ignoring its current node. */
    private static PodInfo unassignedPodInfo(Pod pod) {
        return PodInfo.of(
                new PodBuilder(pod).editSpec().withNodeName(null).endSpec().build());
    }
}
