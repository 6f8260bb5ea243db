package io.davit.scheduler.decision;

import static io.davit.scheduler.decision.ClusterFixture.containerWithCpuRequest;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class DecisionTest {

    private final ClusterFixture clusterFixture = new ClusterFixture();
    private final List<NodeInfo> nodes = clusterFixture.nodes;

    private NodeInfo addNode(String name, String spec, String labels) {
        return clusterFixture.addNode(name, spec, labels);
    }

    private NodeInfo addNode(String name) {
        return clusterFixture.addNode(name);
    }

    private PodInfo newPod(String labels, String spec) {
        return clusterFixture.newPod(labels, spec);
    }

    private Decision schedule(PodInfo pod) {
        return clusterFixture.schedule(pod);
    }

    private void assertUnschedulable(PodInfo pod, String reasons, String preemption) {
        assertThat(schedule(pod))
                .isEqualTo(new Decision.Unschedulable(
                        "0/%1$d nodes are available: %2$s. no new claims to deallocate, preemption: 0/%1$d nodes are available: %3$s."
                                .formatted(nodes.size(), reasons, preemption)));
    }

    @Test
    void reportsWhyEachNodeIsInfeasible() {
        addNode("a", "taints: [{key: dedicated, value: db, effect: NoSchedule}]", "");
        addNode("b").addPod(newPod("", containerWithCpuRequest("3")));
        addNode("c").addPod(newPod("", containerWithCpuRequest("3")));

        assertUnschedulable(
                newPod("", containerWithCpuRequest("2")),
                "1 node(s) had untolerated taint(s), 2 Insufficient cpu",
                "1 Preemption is not helpful for scheduling, 2 No preemption victims found for incoming pod");
    }

    @Test
    void reportsThatNoNodeIsLargeEnough() {
        addNode("a");

        assertUnschedulable(
                newPod("", containerWithCpuRequest("5")),
                "1 Insufficient cpu",
                "1 Preemption is not helpful for scheduling");
    }

    @Test
    void requiresNodeDeclaredFeatures() {
        addNode("old");
        PodInfo pod = newPod("", "hostNetwork: true\nhostUsers: false");
        assertUnschedulable(
                pod,
                "1 node declared features check failed - unsatisfied requirements: UserNamespacesHostNetworkSupport",
                "1 Preemption is not helpful for scheduling");

        addNode("new").node().getStatus().setDeclaredFeatures(List.of("UserNamespacesHostNetworkSupport"));
        assertThat(schedule(pod)).isEqualTo(new Decision.NodeSelected("new"));
    }

    @Test
    void reportsThatThereAreNoNodes() {
        assertThat(schedule(newPod("", "")))
                .isEqualTo(new Decision.Unschedulable("no nodes available to schedule pods"));
    }

    @Test
    void honorsTolerations() {
        addNode("a", "taints: [{key: dedicated, value: db, effect: NoSchedule}]", "");

        assertThat(schedule(
                        newPod("", "tolerations: [{key: dedicated, operator: Equal, value: db, effect: NoSchedule}]")))
                .isEqualTo(new Decision.NodeSelected("a"));
    }

    @Test
    void prefersTheLeastAllocatedNode() {
        addNode("a").addPod(newPod("", containerWithCpuRequest("2")));
        addNode("b").addPod(newPod("", containerWithCpuRequest("1")));
        addNode("c").addPod(newPod("", containerWithCpuRequest("3")));

        assertThat(schedule(newPod("", containerWithCpuRequest("500m")))).isEqualTo(new Decision.NodeSelected("b"));
    }

    @Test
    void honorsNodeSelectorAndNodeAffinity() {
        addNode("a", "", ", disk: hdd, size: \"3\"");
        addNode("b", "", ", disk: ssd, size: \"9\"");

        assertThat(schedule(newPod("", "nodeSelector: {disk: ssd}"))).isEqualTo(new Decision.NodeSelected("b"));
        assertThat(schedule(newPod("", """
                affinity:
                  nodeAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms:
                      - matchExpressions: [{key: size, operator: Lt, values: ["5"]}]
                """))).isEqualTo(new Decision.NodeSelected("a"));
        assertUnschedulable(
                newPod("", "nodeSelector: {disk: tape}"),
                "2 node(s) didn't match Pod's node affinity/selector",
                "2 Preemption is not helpful for scheduling");
    }

    @Test
    void honorsPodAntiAffinity() {
        String antiAffinity = """
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
                """;
        addNode("a").addPod(newPod("app: web", antiAffinity));

        assertUnschedulable(
                newPod("app: web", antiAffinity),
                "1 node(s) didn't match pod anti-affinity rules",
                "1 No preemption victims found for incoming pod");
        assertUnschedulable(
                newPod("app: web", ""),
                "1 node(s) didn't satisfy existing pods anti-affinity rules",
                "1 No preemption victims found for incoming pod");
        addNode("b");
        assertThat(schedule(newPod("app: web", antiAffinity))).isEqualTo(new Decision.NodeSelected("b"));
    }

    @Test
    void honorsPodAffinity() {
        String affinity = """
                affinity:
                  podAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: cache}}}
                """;
        addNode("a");
        addNode("b");

        assertUnschedulable(
                newPod("app: web", affinity),
                "2 node(s) didn't match pod affinity rules",
                "2 Preemption is not helpful for scheduling");
        assertThat(schedule(newPod("app: cache", affinity)))
                .as("the first of its group")
                .isInstanceOf(Decision.NodeSelected.class);
        nodes.getLast().addPod(newPod("app: cache", ""));
        assertThat(schedule(newPod("app: web", affinity))).isEqualTo(new Decision.NodeSelected("b"));
    }

    @Test
    void spreadsOverZones() {
        String spread = """
                topologySpreadConstraints:
                - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}
                """;
        addNode("a", "", ", zone: one").addPod(newPod("app: web", ""));
        addNode("b", "", ", zone: two");
        addNode("c");

        assertThat(schedule(newPod("app: web", spread))).isEqualTo(new Decision.NodeSelected("b"));
        nodes.remove(1);
        nodes.get(0).addPod(newPod("app: web", ""));
        addNode("d", "unschedulable: true", ", zone: two");
        assertUnschedulable(
                newPod("app: web", spread),
                "1 node(s) didn't match pod topology spread constraints, 1 node(s) didn't match pod topology spread"
                        + " constraints (missing required label), 1 node(s) were unschedulable",
                "1 No preemption victims found for incoming pod, 2 Preemption is not helpful for scheduling");
    }

    @Test
    void spreadsPodsOfOneController() {
        addNode("a");
        addNode("b");
        PodInfo first = withController(newPod("", containerWithCpuRequest("100m")));
        nodes.getFirst().addPod(first);
        nodes.getLast().addPod(newPod("", containerWithCpuRequest("1")));

        assertThat(schedule(withController(newPod("", containerWithCpuRequest("100m")))))
                .isEqualTo(new Decision.NodeSelected("b"));
    }

    private static PodInfo withController(PodInfo pod) {
        return PodInfo.of(new PodBuilder(pod.pod())
                .editMetadata()
                .addNewOwnerReference()
                .withKind("ReplicaSet")
                .withUid("set")
                .withController(true)
                .endOwnerReference()
                .endMetadata()
                .build());
    }

    @Test
    void avoidsHostPortConflicts() {
        String port = "containers: [{name: c, image: i, ports: [{containerPort: 80, hostPort: 80}]}]";
        addNode("a").addPod(newPod("", port));

        assertUnschedulable(
                newPod("", port),
                "1 node(s) didn't have free ports for the requested pod ports",
                "1 No preemption victims found for incoming pod");
    }
}
