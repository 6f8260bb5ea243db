package io.davit.kubelet.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node with one pod on it: does another one fit? */
class NodeFitCheckerTest {

    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String NODE_YAML_TEMPLATE = """
            apiVersion: v1
            kind: Node
            metadata: {name: n, labels: {kubernetes.io/os: linux, disk: ssd}}
            spec: {taints: [%s]}
            status: {allocatable: {cpu: "4", memory: 8Gi, pods: "%d"}}
            """;
    private static final PodSpec ADMITTED_POD = podSpec("{}", "{cpu: 3900m, memory: 1Gi}", 80);

    private static PodSpec podSpec(String extraFields, String requests, int port) {
        PodSpec spec = YAML.unmarshal("--- " + extraFields, PodSpec.class);
        return YAML.unmarshal("""
                        containers: [{name: c, resources: {requests: %s}, ports: [{containerPort: 1, hostPort: %d}]}]
                        """.formatted(requests, port), PodSpec.class)
                .edit()
                .withNodeSelector(spec.getNodeSelector())
                .withTolerations(spec.getTolerations())
                .withOs(spec.getOs())
                .build();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "2 | {} | {cpu: 100m} | | ",
                "1 | {} | {} | OutOfpods | Node didn't have enough resource: pods, requested: 1, used: 1, capacity: 1",
                "2 | {} | {cpu: 500m} | OutOfcpu | Node didn't have enough resource: cpu, requested: 500, used: 3900, capacity: 4000",
                "2 | {} | {memory: 8Gi, example.com/shared: 1} | OutOfmemory | Node didn't have enough resource: memory, requested: 8589934592, used: 1073741824, capacity: 8589934592",
                "2 | {} | {example.com/shared: 1} | | ",
                "2 | {nodeSelector: {disk: hdd}} | {} | NodeAffinity | Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector",
                "2 | {os: {name: windows}} | {} | PodOSNotSupported | Failed to admit pod as the OS field doesn't match node OS",
            })
    void reportsTheFirstRejectionReason(
            int capacity, String extraFields, String requests, String reason, String message) {
        assertFit("", capacity, podSpec(extraFields, requests, 81), reason, message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "80 | NoSchedule | NodePorts | Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports",
                "81 | NoSchedule | | ",
                "81 | NoExecute | TaintToleration | Predicate TaintToleration failed: node(s) had taints that the pod didn't tolerate",
            })
    void rejectsHostPortConflictsAndNoExecuteTaints(int port, String effect, String reason, String message) {
        assertFit("{key: k, effect: " + effect + "}", 2, podSpec("{}", "{}", port), reason, message);
    }

    private static void assertFit(String taint, int capacity, PodSpec desired, String reason, String message) {
        Node node = YAML.unmarshal(NODE_YAML_TEMPLATE.formatted(taint, capacity), Node.class);
        assertThat(new NodeFitChecker(node, List.of(PodResourceInfo.of(ADMITTED_POD)))
                        .findRejection(desired, PodResourceInfo.of(desired)))
                .isEqualTo(Optional.ofNullable(reason).map(any -> new Rejection(reason, message)));
    }
}
