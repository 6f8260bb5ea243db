package io.davit.controllers.nodes;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.PodStates;
import io.davit.operator.cache.Cache;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;

/** Marks the pods of a not-ready node as not ready, because its kubelet may be unable to. */
final class PodReadinessMarker {

    static final String NODE_INDEX = "node";

    /** One instance, so that the controllers share the index. */
    static final Function<Pod, List<String>> NODE_INDEXER = PodReadinessMarker::boundNodeNames;

    private final Cluster cluster;
    private final ControllerClient controllerClient;
    private final Cache<Pod> pods;

    PodReadinessMarker(Cluster cluster) {
        this.cluster = cluster;
        this.controllerClient = new ControllerClient(cluster.api());
        this.pods = cluster.indexed(Pod.class, NODE_INDEX, NODE_INDEXER);
    }

    /** Returns the node that a pod is bound to, if any. */
    static List<String> boundNodeNames(Pod pod) {
        String node = pod.getSpec().getNodeName();
        return node == null || node.isEmpty() ? List.of() : List.of(node);
    }

    void sync(Node node) {
        if (!ZoneHealth.isReady(node).orElse(true)) {
            pods.find(NODE_INDEX, node.getMetadata().getName()).stream()
                    .filter(pod -> PodStates.isReady(pod) && !PodStates.isTerminal(pod))
                    .forEach(this::markNotReady);
        }
    }

    private void markNotReady(Pod pod) {
        String time = cluster.now().truncatedTo(ChronoUnit.SECONDS).toString();
        List<PodCondition> conditions = pod.getStatus().getConditions().stream()
                .map(each -> each.getType().equals("Ready")
                        ? new PodConditionBuilder(each)
                                .withStatus("False")
                                .withLastTransitionTime(time)
                                .build()
                        : each)
                .toList();
        controllerClient.replaceStatus(new PodBuilder(pod)
                .editStatus()
                .withConditions(conditions)
                .endStatus()
                .build());
        cluster.events().from(NodeLifecycleController.EVENT_SOURCE).warning(pod, "NodeNotReady", "Node is not ready");
    }
}
