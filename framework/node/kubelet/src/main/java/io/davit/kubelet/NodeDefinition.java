package io.davit.kubelet;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The definition from which a simulated node registers itself.
 *
 * @param manifest the node's name and overrides; all other fields get defaults
 */
record NodeDefinition(Node manifest, AddressRange addressRange) {

    private static final String PODS_RESOURCE = "pods";
    private static final String HOSTNAME_LABEL = "kubernetes.io/hostname";
    private static final String OS_LABEL = "kubernetes.io/os";
    private static final String ARCH_LABEL = "kubernetes.io/arch";
    private static final Quantity DEFAULT_MAX_PODS = new Quantity("110");
    private static final Map<String, Quantity> DEFAULT_CAPACITY = Map.of(
            "cpu",
            new Quantity("32"),
            "memory",
            new Quantity("256Gi"),
            "ephemeral-storage",
            new Quantity("1Ti"),
            PODS_RESOURCE,
            DEFAULT_MAX_PODS);

    static List<NodeDefinition> of(List<Node> manifests) {
        List<AddressRange> ranges = AddressRange.allocateRanges(
                manifests.stream().map(NodeDefinition::podCapacity).toList());
        return IntStream.range(0, ranges.size())
                .mapToObj(i -> new NodeDefinition(manifests.get(i), ranges.get(i)))
                .toList();
    }

    /** Returns the node's pod capacity. */
    private static int podCapacity(Node manifest) {
        Quantity pods = manifest.getStatus().getCapacity().getOrDefault(PODS_RESOURCE, DEFAULT_MAX_PODS);
        return pods.getNumericalAmount()
                .min(BigDecimal.valueOf(Integer.MAX_VALUE))
                .intValue();
    }

    String name() {
        return manifest.getMetadata().getName();
    }

    /** Returns whether an administrator supplied the manifest. A node may not set every label on itself. */
    boolean hasCustomManifest() {
        return !manifest.getMetadata().getLabels().isEmpty()
                || !manifest.getSpec().getTaints().isEmpty();
    }

    /** Returns the labels to register with. The host name label is always the node's name. */
    Map<String, String> labels() {
        Map<String, String> desired = manifest.getMetadata().getLabels();
        String system = desired.getOrDefault(OS_LABEL, "linux");
        String architecture = desired.getOrDefault(ARCH_LABEL, "amd64");
        Map<String, String> labels = new TreeMap<>(Map.of(OS_LABEL, system, ARCH_LABEL, architecture));
        labels.put("beta." + OS_LABEL, system);
        labels.put("beta." + ARCH_LABEL, architecture);
        labels.putAll(desired);
        labels.put(HOSTNAME_LABEL, name());
        return labels;
    }

    /** Returns the node with the capacity and features of its manifest. */
    Node withCapacity(Node node) {
        Map<String, Quantity> sizes = manifest.getStatus().getCapacity();
        return new NodeBuilder(node)
                .editStatus()
                .addToCapacity(sizes)
                .addToAllocatable(sizes)
                .addToAllocatable(manifest.getStatus().getAllocatable())
                .withDeclaredFeatures(manifest.getStatus().getDeclaredFeatures())
                .endStatus()
                .build();
    }

    /**
     * Returns the Node to register.
     *
     * @param version the kubelet version, which equals the API server's
     */
    Node initialNode(String version, ContainerRuntime runtime, Instant now) {
        Map<String, String> labels = labels();
        return withCapacity(new NodeBuilder(manifest)
                .editMetadata()
                .withLabels(labels)
                .endMetadata()
                .editSpec()
                .withPodCIDR(addressRange.cidr())
                .withPodCIDRs(addressRange.cidr())
                .endSpec()
                .withNewStatus()
                .addNewAddress(addressRange.nodeAddress(), "InternalIP")
                .addNewAddress(name(), "Hostname")
                .withCapacity(DEFAULT_CAPACITY)
                .withAllocatable(DEFAULT_CAPACITY)
                .withConditions(healthyConditions(now))
                .withNewNodeInfo()
                .withArchitecture(labels.get(ARCH_LABEL))
                .withOperatingSystem(labels.get(OS_LABEL))
                .withOsImage("Simulated")
                .withKernelVersion("")
                .withMachineID(name())
                .withSystemUUID(name())
                .withBootID(name())
                .withContainerRuntimeVersion(runtime.version())
                .withKubeletVersion(version)
                .withKubeProxyVersion("")
                .endNodeInfo()
                .endStatus()
                .build());
    }

    /** Returns the conditions of a healthy node, with {@code Ready} last. */
    static List<NodeCondition> healthyConditions(Instant now) {
        return List.of(
                healthyCondition(
                        "MemoryPressure", "KubeletHasSufficientMemory", "kubelet has sufficient memory available", now),
                healthyCondition("DiskPressure", "KubeletHasNoDiskPressure", "kubelet has no disk pressure", now),
                healthyCondition("PIDPressure", "KubeletHasSufficientPID", "kubelet has sufficient PID available", now),
                healthyCondition("Ready", "KubeletReady", "kubelet is posting ready status", now));
    }

    private static NodeCondition healthyCondition(String type, String reason, String message, Instant now) {
        return new NodeConditionBuilder()
                .withType(type)
                .withStatus(type.equals("Ready") ? "True" : "False")
                .withReason(reason)
                .withMessage(message)
                .withLastHeartbeatTime(ContainerLifecycle.formatTime(now))
                .withLastTransitionTime(ContainerLifecycle.formatTime(now))
                .build();
    }
}
