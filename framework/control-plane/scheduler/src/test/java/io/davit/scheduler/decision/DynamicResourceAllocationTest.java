package io.davit.scheduler.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.devices.BindingConditions;
import io.davit.scheduler.plugin.devices.DevicePlanner;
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

class DynamicResourceAllocationTest {

    private static final String SMALL_DEVICE =
            "{name: small, attributes: {model: {string: s1}, numa: {int: 0}}, capacity: {memory: {value: 10Gi}}}";
    private static final String LARGE_DEVICE =
            "{name: large, attributes: {model: {string: x1}, numa: {int: 0}}, capacity: {memory: {value: 80Gi}}}";
    private static final String OTHER_DEVICE =
            "{name: other, attributes: {model: {string: x1}, numa: {int: 1}}, capacity: {memory: {value: 80Gi}}}";

    private final ClusterFixture clusterFixture = new ClusterFixture();
    private final NodeInfo nodeA = clusterFixture.addNode("a");
    private final NodeInfo nodeB = clusterFixture.addNode("b");

    @BeforeEach
    void setUpGpus() {
        clusterFixture.add(DeviceClass.class, """
                apiVersion: resource.k8s.io/v1
                kind: DeviceClass
                metadata: {name: gpu}
                spec: {selectors: [{cel: {expression: "device.driver == 'gpu.example.com'"}}]}
                """);
    }

    private void addResourceSlice(String node, int count, String... devices) {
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

    private void addResourceClaim(String name, String devices, String status) {
        clusterFixture.add(ResourceClaim.class, """
                apiVersion: resource.k8s.io/v1
                kind: ResourceClaim
                metadata: {name: %s, namespace: default, uid: %s}
                spec: {devices: {%s}}
                status: {%s}
                """.formatted(name, name, devices, status));
    }

    private static String gpuRequestYaml(String extraYaml) {
        return "requests: [{name: gpu, exactly: {deviceClassName: gpu%s}}]".formatted(extraYaml);
    }

    private static String allocationStatus(String node, String device, String extraYaml) {
        return """
                allocation: {devices: {results: [{request: gpu, driver: gpu.example.com, pool: %s, device: %s}]},
                nodeSelector: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [%s]}]}]}}%s""".formatted(node, device, node, extraYaml).replace('\n', ' ');
    }

    private PodInfo podWithClaim() {
        return clusterFixture.newPod("", "resourceClaims: [{name: mine, resourceClaimName: mine}]");
    }

    private void assertUnschedulable(String text) {
        assertThat(clusterFixture.schedule(podWithClaim()))
                .isInstanceOfSatisfying(
                        Decision.Unschedulable.class,
                        unschedulable ->
                                assertThat(unschedulable.message()).startsWith("0/2 nodes are available: " + text));
    }

    private AllocationResult allocateOnNode(NodeInfo node) {
        return DevicePlanner.allocateAndReserve(podWithClaim(), node, clusterFixture.snapshot())
                .getFirst()
                .getStatus()
                .getAllocation();
    }

    private List<String> allocatedDeviceNames(NodeInfo node) {
        return allocateOnNode(node).getDevices().getResults().stream()
                .map(DeviceRequestAllocationResult::getDevice)
                .toList();
    }

    @Test
    void schedulesOntoNodeWithMatchingDevice() {
        addResourceSlice("a", 1, SMALL_DEVICE);
        addResourceSlice("b", 1, SMALL_DEVICE, LARGE_DEVICE);
        addResourceClaim(
                "mine",
                gpuRequestYaml(
                        ", selectors: [{cel: {expression: \"device.attributes['gpu.example.com'].model == 'x1'\"}}]"),
                "");

        assertThat(clusterFixture.schedule(podWithClaim())).isEqualTo(new Decision.NodeSelected("b"));
        assertThat(allocatedDeviceNames(nodeB)).containsExactly("large");
        assertThat(allocateOnNode(nodeB)
                        .getNodeSelector()
                        .getNodeSelectorTerms()
                        .getFirst()
                        .getMatchFields())
                .singleElement()
                .satisfies(field -> assertThat(field.getValues()).containsExactly("b"));
    }

    @Test
    void allocatesADeviceOnlyOnce() {
        addResourceSlice("a", 1, SMALL_DEVICE);
        addResourceClaim(
                "theirs",
                gpuRequestYaml(""),
                allocationStatus("a", "small", ", reservedFor: [{resource: pods, name: x, uid: x}]"));
        addResourceClaim("mine", gpuRequestYaml(""), "");

        assertUnschedulable("2 cannot allocate all claims. still not schedulable, preemption: 0/2 nodes are available:"
                + " 2 Preemption is not helpful for scheduling.");
    }

    @Test
    void supportsExactCountAndAllAllocationModes() {
        addResourceSlice("a", 1, SMALL_DEVICE, LARGE_DEVICE, OTHER_DEVICE);
        addResourceClaim("mine", gpuRequestYaml(", allocationMode: ExactCount, count: 2"), "");
        assertThat(allocatedDeviceNames(nodeA)).containsExactly("small", "large");

        assertThat(clusterFixture.schedule(podWithClaim())).isEqualTo(new Decision.NodeSelected("a"));
    }

    @Test
    void cannotAllocateAllDevicesOfAnIncompletePool() {
        addResourceSlice("a", 2, SMALL_DEVICE);
        addResourceClaim("mine", gpuRequestYaml(", allocationMode: All"), "");

        assertUnschedulable("2 cannot allocate all claims.");
    }

    @Test
    void honorsMatchAttributeConstraintAcrossRequests() {
        addResourceSlice("a", 1, SMALL_DEVICE, OTHER_DEVICE, LARGE_DEVICE);
        addResourceClaim(
                "mine",
                "constraints: [{matchAttribute: gpu.example.com/numa}],"
                        + " requests: [{name: one, exactly: {deviceClassName: gpu}}, {name: two, exactly: {deviceClassName: gpu}}]",
                "");

        assertThat(allocatedDeviceNames(nodeA)).containsExactly("small", "large");
    }

    @Test
    void selectsTheFirstAvailableAlternative() {
        addResourceSlice("a", 1, SMALL_DEVICE);
        addResourceClaim(
                "mine",
                "requests: [{name: gpu, firstAvailable: [{name: two, deviceClassName: gpu, count: 2},"
                        + " {name: one, deviceClassName: gpu, count: 1}]}]",
                "");

        assertThat(allocateOnNode(nodeA).getDevices().getResults())
                .singleElement()
                .satisfies(result -> assertThat(result.getRequest()).isEqualTo("gpu/one"));
    }

    @Test
    void skipsTaintedDevicesWithoutToleration() {
        addResourceSlice("a", 1, "{name: broken, taints: [{key: broken, effect: NoSchedule}]}");
        addResourceClaim("mine", gpuRequestYaml(""), "");
        assertUnschedulable("2 cannot allocate all claims.");
    }

    @Test
    void partitionedDevicesConsumeSharedCounters() {
        String needs = ", consumesCounters: [{counterSet: card, counters: {memory: {value: 6Gi}}}]}";
        addResourceSlice("a", 2, "{name: left" + needs, "{name: right" + needs);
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
        addResourceClaim("mine", gpuRequestYaml(""), "");
        assertThat(clusterFixture.schedule(podWithClaim())).isEqualTo(new Decision.NodeSelected("a"));

        addResourceClaim("theirs", gpuRequestYaml(""), allocationStatus("a", "left", ""));
        assertUnschedulable("2 cannot allocate all claims.");
    }

    @Test
    void schedulesOntoTheNodeOfAnAllocatedClaim() {
        addResourceSlice("a", 1, SMALL_DEVICE);
        addResourceClaim(
                "mine",
                gpuRequestYaml(""),
                allocationStatus("a", "small", ", reservedFor: [{resource: pods, name: x, uid: x}]"));

        assertThat(clusterFixture.schedule(podWithClaim())).isEqualTo(new Decision.NodeSelected("a"));
        assertThat(DevicePlanner.allocateAndReserve(podWithClaim(), nodeA, clusterFixture.snapshot()))
                .singleElement()
                .satisfies(
                        claim -> assertThat(claim.getStatus().getReservedFor()).hasSize(2));
    }

    @Test
    void deallocatesDevicesOnAnInfeasibleNode() {
        addResourceSlice("a", 1, SMALL_DEVICE);
        addResourceClaim("mine", gpuRequestYaml(""), allocationStatus("c", "gone", ""));

        assertUnschedulable(
                "2 resourceclaim not available on the node. deallocation of ResourceClaim completed, preemption:");
    }

    @Test
    void waitsForBindingConditions() {
        addResourceSlice(
                "a",
                1,
                "{name: far, bindsToNode: true, bindingConditions: [attached], bindingFailureConditions: [broken]}");
        addResourceClaim("mine", gpuRequestYaml(""), "");
        DeviceRequestAllocationResult far =
                allocateOnNode(nodeA).getDevices().getResults().getFirst();
        assertThat(far.getBindingConditions()).containsExactly("attached");
        assertThat(far.getBindingFailureConditions()).containsExactly("broken");

        assertThat(remainingWait("", 1)).as("of ten minutes").contains(Duration.ofMinutes(9));
        assertThat(remainingWait("{type: attached, status: \"False\"}", 1)).isPresent();
        assertThat(remainingWait("{type: attached, status: \"True\"}", 1)).isEmpty();
        assertThatThrownBy(() -> remainingWait("{type: broken, status: \"True\", reason: Lost, message: no link}", 1))
                .hasMessage("claim mine binding failed: reason=Lost, message=\"no link\"");
        assertThatThrownBy(() -> remainingWait("", 10)).hasMessage("device binding timeout");
    }

    /** The time that is left after some minutes, when the driver has set this condition. */
    private Optional<Duration> remainingWait(String condition, int minutes) {
        Instant start = Instant.parse("2026-01-01T00:00:00Z");
        addResourceClaim(
                "mine", gpuRequestYaml(""), """
                devices: [{driver: gpu.example.com, pool: a, device: far, conditions: [%s]}],
                allocation: {allocationTimestamp: "%s", devices: {results: [{request: gpu, driver: gpu.example.com, pool: a,
                device: far, bindingConditions: [attached], bindingFailureConditions: [broken]}]}}""".formatted(condition, start).replace('\n', ' '));
        return BindingConditions.remainingBindingTimeout(
                List.of(clusterFixture.list(ResourceClaim.class).getLast()), start.plus(Duration.ofMinutes(minutes)));
    }

    @Test
    void reportsMissingResourceClaimOrDeviceClass() {
        assertUnschedulable("resourceclaim.resource.k8s.io \"mine\" not found.");

        addResourceSlice("a", 1, SMALL_DEVICE);
        addResourceClaim("mine", "requests: [{name: gpu, exactly: {deviceClassName: tpu}}]", "");
        assertUnschedulable("request gpu: device class tpu does not exist.");
    }

    @Test
    void failsOnCelRuntimeErrorInDeviceSelector() {
        addResourceSlice("a", 1, SMALL_DEVICE);
        addResourceClaim(
                "mine",
                gpuRequestYaml(
                        ", selectors: [{cel: {expression: \"device.attributes['gpu.example.com'].cores > 1\"}}]"),
                "");

        assertThat(clusterFixture.schedule(podWithClaim()))
                .isEqualTo(new Decision.Failed("running \"DynamicResources\" filter plugin: claim default/mine:"
                        + " selector #0 on device gpu.example.com/a/small: CEL runtime error: no such key: cores"));
    }

    @Test
    void waitsForResourceClaimGeneratedFromTemplate() {
        PodInfo pod = clusterFixture.newPod("", "resourceClaims: [{name: mine, resourceClaimTemplateName: gpus}]");
        assertThat(clusterFixture.schedule(pod))
                .isEqualTo(new Decision.Unschedulable(
                        "0/2 nodes are available: pod \"default/%s\": ResourceClaim not created yet. not found"
                                .formatted(pod.name())));

        addResourceClaim("mine-x", gpuRequestYaml(""), "");
        clusterFixture
                .list(ResourceClaim.class)
                .getFirst()
                .getMetadata()
                .setOwnerReferences(List.of(new OwnerReference("v1", true, true, "Pod", pod.name(), pod.uid())));
        addResourceSlice("b", 1, SMALL_DEVICE);
        PodInfo podWithClaimStatus = PodInfo.of(new PodBuilder(pod.pod())
                .editOrNewStatus()
                .addNewResourceClaimStatus("mine", "mine-x")
                .endStatus()
                .build());
        assertThat(clusterFixture.schedule(podWithClaimStatus)).isEqualTo(new Decision.NodeSelected("b"));
    }
}
