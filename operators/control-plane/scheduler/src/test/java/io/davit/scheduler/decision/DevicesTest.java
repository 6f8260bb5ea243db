package io.davit.scheduler.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.devices.BindingConditions;
import io.davit.scheduler.plugin.devices.DevicePlan;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DevicesTest {

    private static final String SMALL =
            "{name: small, attributes: {model: {string: s1}, numa: {int: 0}}, capacity: {memory: {value: 10Gi}}}";
    private static final String LARGE =
            "{name: large, attributes: {model: {string: x1}, numa: {int: 0}}, capacity: {memory: {value: 80Gi}}}";
    private static final String OTHER =
            "{name: other, attributes: {model: {string: x1}, numa: {int: 1}}, capacity: {memory: {value: 80Gi}}}";

    private final ClusterFixture clusterFixture = new ClusterFixture();
    private final NodeInfo a = clusterFixture.node("a");
    private final NodeInfo b = clusterFixture.node("b");

    @BeforeEach
    void gpus() {
        clusterFixture.add(DeviceClass.class, """
                apiVersion: resource.k8s.io/v1
                kind: DeviceClass
                metadata: {name: gpu}
                spec: {selectors: [{cel: {expression: "device.driver == 'gpu.example.com'"}}]}
                """);
    }

    private void slice(String node, int count, String... devices) {
        clusterFixture.add(ResourceSlice.class, """
                apiVersion: resource.k8s.io/v1
                kind: ResourceSlice
                metadata: {name: slice-%s}
                spec:
                  driver: gpu.example.com
                  nodeName: %s
                  pool: {name: %s, generation: 1, resourceSliceCount: %d}
                  devices: [%s]
                """.formatted(node, node, node, count, String.join(", ", devices)));
    }

    private void claim(String name, String devices, String status) {
        clusterFixture.add(ResourceClaim.class, """
                apiVersion: resource.k8s.io/v1
                kind: ResourceClaim
                metadata: {name: %s, namespace: default, uid: %s}
                spec: {devices: {%s}}
                status: {%s}
                """.formatted(name, name, devices, status));
    }

    private static String gpus(String more) {
        return "requests: [{name: gpu, exactly: {deviceClassName: gpu%s}}]".formatted(more);
    }

    private static String has(String node, String device, String more) {
        return """
                allocation: {devices: {results: [{request: gpu, driver: gpu.example.com, pool: %s, device: %s}]},
                nodeSelector: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [%s]}]}]}}%s""".formatted(node, device, node, more).replace('\n', ' ');
    }

    private PodInfo pod() {
        return clusterFixture.pod("", "resourceClaims: [{name: mine, resourceClaimName: mine}]");
    }

    private void assertUnschedulable(String text) {
        assertThat(clusterFixture.decide(pod()))
                .isInstanceOfSatisfying(
                        Decision.Unschedulable.class,
                        unschedulable ->
                                assertThat(unschedulable.message()).startsWith("0/2 nodes are available: " + text));
    }

    private AllocationResult allocationOn(NodeInfo node) {
        return DevicePlan.of(pod(), node, clusterFixture.state())
                .getFirst()
                .getStatus()
                .getAllocation();
    }

    private List<String> names(NodeInfo node) {
        return allocationOn(node).getDevices().getResults().stream()
                .map(DeviceRequestAllocationResult::getDevice)
                .toList();
    }

    @Test
    void schedulesOntoANodeWithTheDevices() {
        slice("a", 1, SMALL);
        slice("b", 1, SMALL, LARGE);
        claim(
                "mine",
                gpus(", selectors: [{cel: {expression: \"device.attributes['gpu.example.com'].model == 'x1'\"}}]"),
                "");

        assertThat(clusterFixture.decide(pod())).isEqualTo(new Decision.Chosen("b"));
        assertThat(names(b)).containsExactly("large");
        assertThat(allocationOn(b)
                        .getNodeSelector()
                        .getNodeSelectorTerms()
                        .getFirst()
                        .getMatchFields())
                .singleElement()
                .satisfies(field -> assertThat(field.getValues()).containsExactly("b"));
    }

    @Test
    void allocatesADeviceOnlyOnce() {
        slice("a", 1, SMALL);
        claim("theirs", gpus(""), has("a", "small", ", reservedFor: [{resource: pods, name: x, uid: x}]"));
        claim("mine", gpus(""), "");

        assertUnschedulable("2 cannot allocate all claims. still not schedulable, preemption: 0/2 nodes are available:"
                + " 2 Preemption is not helpful for scheduling.");
    }

    @Test
    void aClaimMayAskForSeveralDevicesOrAll() {
        slice("a", 1, SMALL, LARGE, OTHER);
        claim("mine", gpus(", allocationMode: ExactCount, count: 2"), "");
        assertThat(names(a)).containsExactly("small", "large");

        assertThat(clusterFixture.decide(pod())).isEqualTo(new Decision.Chosen("a"));
    }

    @Test
    void cannotAllocateAllDevicesOfAnIncompletePool() {
        slice("a", 2, SMALL);
        claim("mine", gpus(", allocationMode: All"), "");

        assertUnschedulable("2 cannot allocate all claims.");
    }

    @Test
    void constraintsApplyAcrossDevices() {
        slice("a", 1, SMALL, OTHER, LARGE);
        claim(
                "mine",
                "constraints: [{matchAttribute: gpu.example.com/numa}],"
                        + " requests: [{name: one, exactly: {deviceClassName: gpu}}, {name: two, exactly: {deviceClassName: gpu}}]",
                "");

        assertThat(names(a)).containsExactly("small", "large");
    }

    @Test
    void selectsTheFirstAvailableAlternative() {
        slice("a", 1, SMALL);
        claim(
                "mine",
                "requests: [{name: gpu, firstAvailable: [{name: two, deviceClassName: gpu, count: 2},"
                        + " {name: one, deviceClassName: gpu, count: 1}]}]",
                "");

        assertThat(allocationOn(a).getDevices().getResults())
                .singleElement()
                .satisfies(result -> assertThat(result.getRequest()).isEqualTo("gpu/one"));
    }

    @Test
    void taintedDevicesNeedAToleration() {
        slice("a", 1, "{name: broken, taints: [{key: broken, effect: NoSchedule}]}");
        claim("mine", gpus(""), "");
        assertUnschedulable("2 cannot allocate all claims.");
    }

    @Test
    void partitionsShareTheirDevicesCounters() {
        String needs = ", consumesCounters: [{counterSet: card, counters: {memory: {value: 6Gi}}}]}";
        slice("a", 2, "{name: left" + needs, "{name: right" + needs);
        clusterFixture.add(ResourceSlice.class, """
                apiVersion: resource.k8s.io/v1
                kind: ResourceSlice
                metadata: {name: counters}
                spec:
                  driver: gpu.example.com
                  nodeName: a
                  pool: {name: a, generation: 1, resourceSliceCount: 2}
                  sharedCounters: [{name: card, counters: {memory: {value: 10Gi}}}]
                """);
        claim("mine", gpus(""), "");
        assertThat(clusterFixture.decide(pod())).isEqualTo(new Decision.Chosen("a"));

        claim("theirs", gpus(""), has("a", "left", ""));
        assertUnschedulable("2 cannot allocate all claims.");
    }

    @Test
    void schedulesOntoTheNodeOfAnAllocatedClaim() {
        slice("a", 1, SMALL);
        claim("mine", gpus(""), has("a", "small", ", reservedFor: [{resource: pods, name: x, uid: x}]"));

        assertThat(clusterFixture.decide(pod())).isEqualTo(new Decision.Chosen("a"));
        assertThat(DevicePlan.of(pod(), a, clusterFixture.state()))
                .singleElement()
                .satisfies(
                        claim -> assertThat(claim.getStatus().getReservedFor()).hasSize(2));
    }

    @Test
    void deallocatesDevicesOnAnInfeasibleNode() {
        slice("a", 1, SMALL);
        claim("mine", gpus(""), has("c", "gone", ""));

        assertUnschedulable(
                "2 resourceclaim not available on the node. deallocation of ResourceClaim completed, preemption:");
    }

    @Test
    void waitsForBindingConditions() {
        slice(
                "a",
                1,
                "{name: far, bindsToNode: true, bindingConditions: [attached], bindingFailureConditions: [broken]}");
        claim("mine", gpus(""), "");
        DeviceRequestAllocationResult far =
                allocationOn(a).getDevices().getResults().getFirst();
        assertThat(far.getBindingConditions()).containsExactly("attached");
        assertThat(far.getBindingFailureConditions()).containsExactly("broken");

        assertThat(left("", 1)).as("of ten minutes").contains(Duration.ofMinutes(9));
        assertThat(left("{type: attached, status: \"False\"}", 1)).isPresent();
        assertThat(left("{type: attached, status: \"True\"}", 1)).isEmpty();
        assertThatThrownBy(() -> left("{type: broken, status: \"True\", reason: Lost, message: no link}", 1))
                .hasMessage("claim mine binding failed: reason=Lost, message=\"no link\"");
        assertThatThrownBy(() -> left("", 10)).hasMessage("device binding timeout");
    }

    /** The time that is left after some minutes, when the driver has set this condition. */
    private Optional<Duration> left(String condition, int minutes) {
        Instant start = Instant.parse("2026-01-01T00:00:00Z");
        claim("mine", gpus(""), """
                devices: [{driver: gpu.example.com, pool: a, device: far, conditions: [%s]}],
                allocation: {allocationTimestamp: "%s", devices: {results: [{request: gpu, driver: gpu.example.com, pool: a,
                device: far, bindingConditions: [attached], bindingFailureConditions: [broken]}]}}""".formatted(condition, start).replace('\n', ' '));
        return BindingConditions.left(
                List.of(clusterFixture.all(ResourceClaim.class).getLast()), start.plus(Duration.ofMinutes(minutes)));
    }

    @Test
    void reportsAnInvalidClaim() {
        assertUnschedulable("resourceclaim.resource.k8s.io \"mine\" not found.");

        slice("a", 1, SMALL);
        claim("mine", "requests: [{name: gpu, exactly: {deviceClassName: tpu}}]", "");
        assertUnschedulable("request gpu: device class tpu does not exist.");
    }

    @Test
    void anExpressionThatCannotBeEvaluatedIsAnError() {
        slice("a", 1, SMALL);
        claim(
                "mine",
                gpus(", selectors: [{cel: {expression: \"device.attributes['gpu.example.com'].cores > 1\"}}]"),
                "");

        assertThat(clusterFixture.decide(pod()))
                .isEqualTo(new Decision.Failed("running \"DynamicResources\" filter plugin: claim default/mine:"
                        + " selector #0 on device gpu.example.com/a/small: CEL runtime error: no such key: cores"));
    }

    @Test
    void waitsForTheClaimThatIsCreatedFromATemplate() {
        PodInfo pod = clusterFixture.pod("", "resourceClaims: [{name: mine, resourceClaimTemplateName: gpus}]");
        assertThat(clusterFixture.decide(pod))
                .isEqualTo(new Decision.Unschedulable(
                        "0/2 nodes are available: pod \"default/%s\": ResourceClaim not created yet. not found"
                                .formatted(pod.name())));

        claim("mine-x", gpus(""), "");
        clusterFixture
                .all(ResourceClaim.class)
                .getFirst()
                .getMetadata()
                .setOwnerReferences(List.of(new OwnerReference("v1", true, true, "Pod", pod.name(), pod.uid())));
        slice("b", 1, SMALL);
        PodInfo known = PodInfo.of(new PodBuilder(pod.pod())
                .editOrNewStatus()
                .addNewResourceClaimStatus("mine", "mine-x")
                .endStatus()
                .build());
        assertThat(clusterFixture.decide(known)).isEqualTo(new Decision.Chosen("b"));
    }
}
