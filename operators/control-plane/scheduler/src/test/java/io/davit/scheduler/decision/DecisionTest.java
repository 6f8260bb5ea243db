package io.davit.scheduler.decision;

import static io.davit.scheduler.decision.ClusterFixture.cpu;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class DecisionTest {

    private final ClusterFixture clusterFixture = new ClusterFixture();
    private final List<NodeInfo> nodes = clusterFixture.nodes;

    private NodeInfo node(String name, String spec, String labels) {
        return clusterFixture.node(name, spec, labels);
    }

    private NodeInfo node(String name) {
        return clusterFixture.node(name);
    }

    private PodInfo pod(String labels, String spec) {
        return clusterFixture.pod(labels, spec);
    }

    private Decision decide(PodInfo pod) {
        return clusterFixture.decide(pod);
    }

    private void assertUnschedulable(PodInfo pod, String reasons, String preemption) {
        assertThat(decide(pod))
                .isEqualTo(new Decision.Unschedulable(
                        "0/%1$d nodes are available: %2$s. no new claims to deallocate, preemption: 0/%1$d nodes are available: %3$s."
                                .formatted(nodes.size(), reasons, preemption)));
    }

    @Test
    void reportsWhyEachNodeIsInfeasible() {
        node("a", "taints: [{key: dedicated, value: db, effect: NoSchedule}]", "");
        node("b").addPod(pod("", cpu("3")));
        node("c").addPod(pod("", cpu("3")));

        assertUnschedulable(
                pod("", cpu("2")),
                "1 node(s) had untolerated taint(s), 2 Insufficient cpu",
                "1 Preemption is not helpful for scheduling, 2 No preemption victims found for incoming pod");
    }

    @Test
    void reportsThatNoNodeIsLargeEnough() {
        node("a");

        assertUnschedulable(pod("", cpu("5")), "1 Insufficient cpu", "1 Preemption is not helpful for scheduling");
    }

    @Test
    void requiresNodeDeclaredFeatures() {
        node("old");
        PodInfo pod = pod("", "hostNetwork: true\nhostUsers: false");
        assertUnschedulable(
                pod,
                "1 node declared features check failed - unsatisfied requirements: UserNamespacesHostNetworkSupport",
                "1 Preemption is not helpful for scheduling");

        node("new").node().getStatus().setDeclaredFeatures(List.of("UserNamespacesHostNetworkSupport"));
        assertThat(decide(pod)).isEqualTo(new Decision.Chosen("new"));
    }

    @Test
    void reportsThatThereAreNoNodes() {
        assertThat(decide(pod("", ""))).isEqualTo(new Decision.Unschedulable("no nodes available to schedule pods"));
    }

    @Test
    void honorsTolerations() {
        node("a", "taints: [{key: dedicated, value: db, effect: NoSchedule}]", "");

        assertThat(decide(pod("", "tolerations: [{key: dedicated, operator: Equal, value: db, effect: NoSchedule}]")))
                .isEqualTo(new Decision.Chosen("a"));
    }

    @Test
    void prefersTheLeastAllocatedNode() {
        node("a").addPod(pod("", cpu("2")));
        node("b").addPod(pod("", cpu("1")));
        node("c").addPod(pod("", cpu("3")));

        assertThat(decide(pod("", cpu("500m")))).isEqualTo(new Decision.Chosen("b"));
    }

    @Test
    void honorsNodeSelectorAndNodeAffinity() {
        node("a", "", ", disk: hdd, size: \"3\"");
        node("b", "", ", disk: ssd, size: \"9\"");

        assertThat(decide(pod("", "nodeSelector: {disk: ssd}"))).isEqualTo(new Decision.Chosen("b"));
        assertThat(decide(pod("", """
                affinity:
                  nodeAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms:
                      - matchExpressions: [{key: size, operator: Lt, values: ["5"]}]
                """))).isEqualTo(new Decision.Chosen("a"));
        assertUnschedulable(
                pod("", "nodeSelector: {disk: tape}"),
                "2 node(s) didn't match Pod's node affinity/selector",
                "2 Preemption is not helpful for scheduling");
    }

    @Test
    void honorsPodAntiAffinity() {
        String apart = """
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
                """;
        node("a").addPod(pod("app: web", apart));

        assertUnschedulable(
                pod("app: web", apart),
                "1 node(s) didn't match pod anti-affinity rules",
                "1 No preemption victims found for incoming pod");
        assertUnschedulable(
                pod("app: web", ""),
                "1 node(s) didn't satisfy existing pods anti-affinity rules",
                "1 No preemption victims found for incoming pod");
        node("b");
        assertThat(decide(pod("app: web", apart))).isEqualTo(new Decision.Chosen("b"));
    }

    @Test
    void honorsPodAffinity() {
        String near = """
                affinity:
                  podAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: cache}}}
                """;
        node("a");
        node("b");

        assertUnschedulable(
                pod("app: web", near),
                "2 node(s) didn't match pod affinity rules",
                "2 Preemption is not helpful for scheduling");
        assertThat(decide(pod("app: cache", near))).as("the first of its group").isInstanceOf(Decision.Chosen.class);
        nodes.getLast().addPod(pod("app: cache", ""));
        assertThat(decide(pod("app: web", near))).isEqualTo(new Decision.Chosen("b"));
    }

    @Test
    void spreadsOverZones() {
        String spread = """
                topologySpreadConstraints:
                - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}
                """;
        node("a", "", ", zone: one").addPod(pod("app: web", ""));
        node("b", "", ", zone: two");
        node("c");

        assertThat(decide(pod("app: web", spread))).isEqualTo(new Decision.Chosen("b"));
        nodes.remove(1);
        nodes.get(0).addPod(pod("app: web", ""));
        node("d", "unschedulable: true", ", zone: two");
        assertUnschedulable(
                pod("app: web", spread),
                "1 node(s) didn't match pod topology spread constraints, 1 node(s) didn't match pod topology spread"
                        + " constraints (missing required label), 1 node(s) were unschedulable",
                "1 No preemption victims found for incoming pod, 2 Preemption is not helpful for scheduling");
    }

    @Test
    void spreadsPodsOfOneController() {
        node("a");
        node("b");
        PodInfo first = withController(pod("", cpu("100m")));
        nodes.getFirst().addPod(first);
        nodes.getLast().addPod(pod("", cpu("1")));

        assertThat(decide(withController(pod("", cpu("100m"))))).isEqualTo(new Decision.Chosen("b"));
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
        node("a").addPod(pod("", port));

        assertUnschedulable(
                pod("", port),
                "1 node(s) didn't have free ports for the requested pod ports",
                "1 No preemption victims found for incoming pod");
    }
}
