package io.davit.bench.operator.scheduling;

import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.davit.scheduler.decision.SchedulingDryRun;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Clusters of 4-cpu nodes in three zones, with fifteen pods of all kinds on each. */
final class ClusterFixtures {

    private static final int PODS_PER_NODE = 15;
    private static final int ZONE_COUNT = 3;

    private ClusterFixtures() {}

    static SchedulingDryRun createHalfFullCluster(SchedulerConfiguration configuration, int nodes, long seed) {
        SchedulingDryRun cluster = new SchedulingDryRun(
                configuration,
                IntStream.range(0, nodes).mapToObj(ClusterFixtures::node).toList(),
                List.of(),
                seed);
        for (int node = 0; node < nodes; node++) {
            for (int i = 0; i < PODS_PER_NODE; i++) {
                cluster.addBoundPod(podOnNode("node" + node, node * PODS_PER_NODE + i));
            }
        }
        return cluster;
    }

    private static Pod podOnNode(String node, int number) {
        Pod pod = PodProfile.values()[number % PodProfile.values().length].createPod(number);
        return new PodBuilder(pod)
                .editMetadata()
                .withUid("there-" + number)
                .endMetadata()
                .editSpec()
                .withNodeName(node)
                .endSpec()
                .build();
    }

    private static Node node(int number) {
        String name = "node" + number;
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(Map.of(
                        "kubernetes.io/hostname", name, "topology.kubernetes.io/zone", "zone" + number % ZONE_COUNT))
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .withAllocatable(
                        Map.of("cpu", new Quantity("4"), "memory", new Quantity("16Gi"), "pods", new Quantity("110")))
                .endStatus()
                .build();
    }
}
