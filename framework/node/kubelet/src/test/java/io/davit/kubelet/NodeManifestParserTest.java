package io.davit.kubelet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.kubelet.simulation.SimulatedRuntime;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeManifestParserTest {

    private static final String MULTI_ZONE_NODES = """
            apiVersion: v1
            kind: Node
            metadata:
              name: a
              annotations: {simulated.davit.io/count: "3"}
              labels: {topology.kubernetes.io/zone: a}
            spec:
              taints: [{key: dedicated, value: db, effect: NoSchedule}]
            status:
              capacity: {cpu: 8, memory: 32Gi, example.com/gpu: 2, pods: 250}
            ---
            # without a taint
            apiVersion: v1
            kind: Node
            metadata: {name: b, labels: {topology.kubernetes.io/zone: b}}
            """;

    private static List<Node> parseInitialNodes(String text) {
        return NodeDefinition.of(KubeletController.parseNodes(text)).stream()
                .map(nodeDefinition -> nodeDefinition.initialNode("v1.36.3", new SimulatedRuntime(), Instant.EPOCH))
                .toList();
    }

    @Test
    void parsesCountLabelsTaintsAndCapacity() {
        List<Node> nodes = parseInitialNodes(MULTI_ZONE_NODES);

        assertThat(nodes.stream().map(node -> node.getMetadata().getName())).containsExactly("a1", "a2", "a3", "b");
        Node second = nodes.get(1);
        assertThat(second.getMetadata().getAnnotations()).isEmpty();
        assertThat(second.getMetadata().getLabels())
                .containsEntry("topology.kubernetes.io/zone", "a")
                .containsEntry("kubernetes.io/hostname", "a2")
                .containsEntry("kubernetes.io/os", "linux");
        assertThat(second.getSpec().getTaints().toString()).contains("key=dedicated", "value=db", "effect=NoSchedule");
        assertThat(second.getSpec().getPodCIDR()).as("room for 250 pods").isEqualTo("198.18.1.0/24");
        assertThat(second.getStatus().getAllocatable())
                .isEqualTo(Map.of(
                        "cpu", new Quantity("8"),
                        "memory", new Quantity("32Gi"),
                        "ephemeral-storage", new Quantity("1Ti"),
                        "pods", new Quantity("250"),
                        "example.com/gpu", new Quantity("2")))
                .isEqualTo(second.getStatus().getCapacity());
        assertThat(nodes.get(3).getStatus().getCapacity()).containsEntry("cpu", new Quantity("32"));
        assertThat(nodes.get(3).getSpec().getPodCIDR()).isEqualTo("198.18.3.0/25");
    }

    @Test
    void createsNodePoolFromCountRange() {
        KubeletController controller = KubeletController.withImpersonation(
                KubeletController.parseNodes(MULTI_ZONE_NODES.replace("\"3\"", "1-3")), new SimulatedRuntime());

        assertThat(controller.pools()).singleElement().satisfies(pool -> {
            assertThat(pool.name()).isEqualTo("a");
            assertThat(pool.minSize()).isEqualTo(1);
            assertThat(pool.nodes().stream().map(node -> node.getMetadata().getName()))
                    .containsExactly("a1", "a2", "a3");
        });
        assertThat(controller.isUnjoined("a1")).isFalse();
        assertThat(controller.isUnjoined("a2")).isTrue();
        controller.join("a2");
        assertThat(controller.isUnjoined("a2")).isFalse();
    }

    @Test
    void acceptsKubectlGetNodesOutput() {
        List<Node> nodes = parseInitialNodes("""
                apiVersion: v1
                items:
                - apiVersion: v1
                  kind: Node
                  metadata:
                    creationTimestamp: "2026-01-01T00:00:00Z"
                    labels: {kubernetes.io/arch: arm64, node-role.kubernetes.io/worker: ""}
                    name: worker-7
                    resourceVersion: "42"
                    uid: 4a1c
                  spec: {podCIDR: 10.0.7.0/24, podCIDRs: [10.0.7.0/24], providerID: aws:///a/i-1}
                  status:
                    addresses: [{address: 10.0.0.7, type: InternalIP}]
                    allocatable: {cpu: 3920m}
                    capacity: {cpu: "4"}
                    conditions: [{type: Ready, status: "False"}]
                    nodeInfo: {architecture: arm64}
                kind: List
                metadata: {resourceVersion: ""}
                """);

        Node node = nodes.getFirst();
        assertThat(node.getStatus().getAllocatable().get("cpu")).hasToString("3920m");
        assertThat(node.getStatus().getNodeInfo().getArchitecture()).isEqualTo("arm64");
        assertThat(node.getStatus().getConditions().getLast().getStatus()).isEqualTo("True");
        assertThat(node.getStatus().getAddresses().getFirst().getAddress()).isEqualTo("198.18.0.1");
        assertThat(node.getMetadata().getUid()).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            `# nothing`                                     | it contains no Node
            {apiVersion: v1, kind: Pod}                     | kind: Unsupported value: "Pod": supported values: "Node"
            {metadata: {name: A}}                           | metadata.name: Invalid value: "A"
            {metadata: {name: a, lables: {}}}               | metadata.lables: Forbidden: unknown field
            {metadata: {name: a, labels: {size: 8}}}        | metadata.labels.size: Invalid value: must be a string, not a number
            {metadata: {name: a, annotations: {simulated.davit.io/count: "0"}}} | must be a positive integer or a range such as 1-5
            {metadata: {name: a}, spec: {taints: [{key: k, effect: No}]}}       | spec.taints[0].effect: Unsupported value: "No"
            {metadata: {name: a}, status: {capacity: {cpu: eight}}}             | status.capacity.cpu: Invalid value: "eight"
            {metadata: {name: a}, status: {capacity: {pods: 200000}}}           | 131,072 addresses are not enough
            {metadata: {name: [}}                           | it is not valid YAML
            """)
    void reportsInvalidFiles(String text, String message) {
        String manifest =
                text.startsWith("{metadata") ? text.replaceFirst("\\{", "{apiVersion: v1, kind: Node, ") : text;

        assertThatThrownBy(() -> KubeletController.parseNodes(manifest))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void rejectsDuplicateNodeNames() {
        assertThatThrownBy(() -> KubeletController.parseNodes(
                        MULTI_ZONE_NODES + "---\napiVersion: v1\nkind: Node\nmetadata: {name: a2}\n"))
                .hasMessage("document 3.metadata.name: Duplicate value: \"a2\"");
    }
}
