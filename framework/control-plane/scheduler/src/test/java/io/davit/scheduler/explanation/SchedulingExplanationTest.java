package io.davit.scheduler.explanation;

import static io.davit.scheduler.decision.ClusterFixture.containerWithCpuRequest;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.scheduler.Scheduler;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.davit.scheduler.decision.ClusterFixture;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import org.junit.jupiter.api.Test;

class SchedulingExplanationTest {

    private final ClusterFixture clusterFixture = new ClusterFixture();

    private static Pod withNodeName(String node, PodInfo pod) {
        return new PodBuilder(pod.pod()).editSpec().withNodeName(node).endSpec().build();
    }

    private String explain(Pod pod) {
        clusterFixture.nodes.forEach(node -> clusterFixture.add(node.node()));
        clusterFixture.add(pod);
        return SchedulingExplanation.explain(
                pod, SchedulerConfiguration.defaults(Scheduler.DEFAULT_SCHEDULER_NAME), clusterFixture::list);
    }

    @Test
    void showsFilterResultsAndScoresPerNode() {
        clusterFixture.addNode("busy");
        clusterFixture.addNode("free");
        clusterFixture.addNode("old", "taints: [{key: old, effect: NoSchedule}]", "");
        clusterFixture.addNode("closed", "unschedulable: true, taints: [{key: old, effect: NoSchedule}]", "");
        clusterFixture.add(withNodeName("busy", clusterFixture.newPod("", containerWithCpuRequest("2"))));

        String text = explain(clusterFixture
                .newPod("", containerWithCpuRequest("1") + "\nschedulerName: default-scheduler")
                .pod());

        assertThat(text.indexOf("free ")).as("the best first").isLessThan(text.indexOf("busy "));
        assertThat(text.lines().map(line -> line.replaceAll(" +", " ")))
                .startsWith("default/p2 is not scheduled yet.", "It fits 2 of 4 nodes.", "")
                .contains(
                        "NODE REJECTED BY BECAUSE",
                        "old TaintToleration node(s) had untolerated taint(s)",
                        "closed NodeUnschedulable node(s) were unschedulable",
                        " TaintToleration node(s) had untolerated taint(s)")
                .anyMatch(line -> line.startsWith("NODE TOTAL NodeResourcesFit ×1"))
                .anyMatch(line -> line.startsWith("Same score on all nodes: TaintToleration 100, NodeAffinity 0"))
                .anyMatch(line -> line.startsWith("No node is rejected by NodeName, NodeAffinity,"));
    }

    @Test
    void showsTheRequestedAndFreeAmountsOfInsufficientResources() {
        String requesting = "containers: [{name: c, resources: {requests: {%s}}}]";
        clusterFixture.addNode("a");
        clusterFixture.add(
                withNodeName("a", clusterFixture.newPod("", requesting.formatted("cpu: 2500m, memory: 1G"))));

        assertThat(explain(clusterFixture
                        .newPod("", requesting.formatted("cpu: 2, memory: 8Gi, example.com/gpu: 1"))
                        .pod()))
                .contains(
                        "Insufficient cpu (requested 2, free 1500m of 4)",
                        "Insufficient memory (requested 8Gi, free 7238Mi of 8Gi)",
                        "Insufficient example.com/gpu (requested 1, free 0 of 0)");
    }

    @Test
    void ignoresThePodsCurrentNode() {
        clusterFixture.addNode("a");
        clusterFixture.addNode("b");

        assertThat(explain(withNodeName("a", clusterFixture.newPod("", containerWithCpuRequest("3")))))
                .startsWith("default/p1 is on a. This is how it would be scheduled now.\nIt fits 2 of 2 nodes.\n");
    }

    @Test
    void listsPreemptionVictims() {
        clusterFixture.addNode("a");
        clusterFixture.add(withNodeName("a", clusterFixture.newPod("", containerWithCpuRequest("3"))));

        assertThat(explain(clusterFixture
                        .newPod("", containerWithCpuRequest("3") + "\npriority: 5")
                        .pod()))
                .contains("It would preempt default/p1 on a.");
    }

    @Test
    void reportsAMissingPvcAsBlockingAllNodes() {
        clusterFixture.addNode("a");

        assertThat(explain(clusterFixture
                        .newPod("", "volumes: [{name: v, persistentVolumeClaim: {claimName: gone}}]")
                        .pod()))
                .contains(
                        "It fits 0 of 1 nodes.",
                        "It cannot be scheduled on any node: persistentvolumeclaim \"gone\" not found.");
    }
}
