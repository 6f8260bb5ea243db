package io.davit.cri;

import io.davit.cri.api.CriClient;
import io.davit.cri.api.CriException;
import io.davit.cri.linux.HostInfo;
import io.davit.cri.pods.NodeContext;
import io.davit.cri.settings.EvictionThresholds;
import io.davit.cri.settings.NodeSettings;
import io.davit.kubelet.NodeLease;
import io.davit.kubelet.server.KubeletServer;
import io.davit.kubelet.volumes.LocalVolumeProvisioner;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.ContainerImage;
import io.fabric8.kubernetes.api.model.DaemonEndpoint;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.NodeDaemonEndpoints;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.NodeStatusBuilder;
import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import io.fabric8.kubernetes.api.model.NodeSystemInfoBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Registers the Node, and keeps its status and its Lease up to date. */
final class NodeStatusReporter {

    static final Duration UPDATE_INTERVAL = Duration.ofSeconds(10);

    private static final String FIELD_MANAGER_QUERY = "?fieldManager=kubelet";
    private static final int MAX_IMAGES = 50;

    private final NodeContext nodeContext;
    private final NodeSettings settings;
    private final ClusterClient api;
    private final PressureMonitor pressureMonitor;
    private final KubeletServer kubeletServer;
    private final NodeSystemInfo systemInfo;
    private boolean registered;
    private @Nullable NodeStatus lastStatus;
    private List<ContainerImage> images = List.of();
    private Instant lastLeaseRenewTime = Instant.EPOCH;

    NodeStatusReporter(
            NodeContext nodeContext,
            PressureMonitor pressureMonitor,
            KubeletServer kubeletServer,
            String runtimeVersion) {
        this.nodeContext = nodeContext;
        this.settings = nodeContext.settings();
        this.api = nodeContext.cluster().api();
        this.pressureMonitor = pressureMonitor;
        this.kubeletServer = kubeletServer;
        this.systemInfo = new NodeSystemInfoBuilder()
                .withArchitecture(HostInfo.architecture())
                .withOperatingSystem("linux")
                .withOsImage(HostInfo.osPrettyName())
                .withKernelVersion(System.getProperty("os.version"))
                .withMachineID(HostInfo.readFileOrEmpty("/etc/machine-id"))
                .withSystemUUID(HostInfo.readFileOrEmpty("/sys/class/dmi/id/product_uuid"))
                .withBootID(HostInfo.readFileOrEmpty("/proc/sys/kernel/random/boot_id"))
                .withContainerRuntimeVersion(runtimeVersion)
                .withKubeletVersion(
                        nodeContext.cluster().client().getKubernetesVersion().getGitVersion())
                .withKubeProxyVersion("")
                .build();
    }

    static Map<String, Quantity> capacity(NodeSettings settings) {
        return capacityMinusThresholds(settings, EvictionThresholds.parse(""));
    }

    static Map<String, Quantity> allocatable(NodeSettings settings) {
        return capacityMinusThresholds(settings, settings.evictionThresholds());
    }

    private static Map<String, Quantity> capacityMinusThresholds(NodeSettings settings, EvictionThresholds thresholds) {
        long memory = HostInfo.totalMemoryBytes();
        long disk = settings.directory().toFile().getTotalSpace();
        return Map.of(
                "cpu", new Quantity(Integer.toString(Runtime.getRuntime().availableProcessors())),
                "memory",
                        new Quantity(Math.max(
                                                0,
                                                memory
                                                        - thresholds.thresholdBytes(
                                                                EvictionThresholds.MEMORY_AVAILABLE_SIGNAL, memory))
                                        / 1024
                                + "Ki"),
                "ephemeral-storage",
                        new Quantity(Math.max(
                                                0,
                                                disk
                                                        - thresholds.thresholdBytes(
                                                                EvictionThresholds.NODEFS_AVAILABLE_SIGNAL, disk))
                                        / 1024
                                + "Ki"),
                "pods", new Quantity(Integer.toString(settings.maxPods())));
    }

    /**
     * Updates the Node. A deleted Node is not registered again until the agent restarts.
     *
     * @return why the node is not ready
     */
    Optional<String> syncNodeStatus(Optional<Node> existing, Instant now) {
        Optional<String> problem = findNotReadyReason();
        if (existing.isPresent()) {
            updateNode(existing.get(), buildStatus(existing.get().getStatus().getConditions(), problem, now));
        } else if (!registered) {
            registerNode(buildStatus(List.of(), problem, now));
        } else {
            return Optional.of("its Node does not exist");
        }
        registered = true;
        if (!now.isBefore(lastLeaseRenewTime.plus(UPDATE_INTERVAL.dividedBy(2)))) {
            try {
                NodeLease.renew(api, settings.name(), UPDATE_INTERVAL, now);
            } catch (KubernetesClientException e) {
                // The webhook that rejects it may be waiting to run on this node.
                LoggerFactory.getLogger(NodeStatusReporter.class)
                        .warn("Cannot renew the node's Lease: {}", e.getMessage());
            }
            lastLeaseRenewTime = now;
        }
        return problem;
    }

    private Optional<String> findNotReadyReason() {
        try {
            images = nodeContext.cri().listImages().stream()
                    .sorted(Comparator.comparingLong(CriClient.Image::sizeBytes)
                            .reversed()
                            .thenComparing(CriClient.Image::id))
                    .limit(MAX_IMAGES)
                    .map(image -> new ContainerImage(image.names(), image.sizeBytes()))
                    .toList();
            return nodeContext
                    .network()
                    .notReadyReason()
                    .map(reason -> "network is not ready: " + reason)
                    .or(nodeContext.cri()::notReadyReason);
        } catch (CriException e) {
            return Optional.of("container runtime is down: " + e.getMessage());
        }
    }

    private void registerNode(NodeStatus status) {
        Node created = new NodeBuilder()
                .withNewMetadata()
                .withName(settings.name())
                .addToLabels(Map.of(
                        "kubernetes.io/hostname", settings.name(),
                        "kubernetes.io/os", "linux",
                        "kubernetes.io/arch", HostInfo.architecture(),
                        "beta.kubernetes.io/os", "linux",
                        "beta.kubernetes.io/arch", HostInfo.architecture()))
                .addToAnnotations(nodeAnnotations())
                .endMetadata()
                .withStatus(status)
                .build();
        api.send("POST", Kind.of(Node.class).path(null) + FIELD_MANAGER_QUERY, "application/json", created);
    }

    private void updateNode(Node existing, NodeStatus status) {
        boolean same = status.equals(lastStatus)
                && status.getConditions().equals(existing.getStatus().getConditions())
                && existing.getMetadata()
                        .getAnnotations()
                        .entrySet()
                        .containsAll(nodeAnnotations().entrySet());
        if (!same) {
            Map<String, Object> patch = Map.of("metadata", Map.of("annotations", nodeAnnotations()), "status", status);
            api.send(
                    "PATCH",
                    Kind.of(Node.class).path(null, settings.name()) + "/status" + FIELD_MANAGER_QUERY,
                    "application/merge-patch+json",
                    patch);
            lastStatus = status;
        }
    }

    private Map<String, String> nodeAnnotations() {
        return Map.of(
                "davit.io/kubelet-certificate",
                kubeletServer.fingerprint(),
                LocalVolumeProvisioner.DIRECTORY_ANNOTATION,
                nodeContext.directory().persistentVolumesDirectory().toString());
    }

    private NodeStatus buildStatus(List<NodeCondition> before, Optional<String> problem, Instant now) {
        List<NodeCondition> kubeletConditions = List.of(
                pressureMonitor.isUnderPressure(EvictionThresholds.MEMORY_AVAILABLE_SIGNAL, now)
                        ? newCondition(
                                "MemoryPressure",
                                true,
                                "KubeletHasInsufficientMemory",
                                "kubelet has insufficient memory available")
                        : newCondition(
                                "MemoryPressure",
                                false,
                                "KubeletHasSufficientMemory",
                                "kubelet has sufficient memory available"),
                pressureMonitor.isUnderPressure(EvictionThresholds.NODEFS_AVAILABLE_SIGNAL, now)
                        ? newCondition("DiskPressure", true, "KubeletHasDiskPressure", "kubelet has disk pressure")
                        : newCondition(
                                "DiskPressure", false, "KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
                newCondition("PIDPressure", false, "KubeletHasSufficientPID", "kubelet has sufficient PID available"),
                problem.map(reason -> newCondition("Ready", false, "KubeletNotReady", reason))
                        .orElseGet(
                                () -> newCondition("Ready", true, "KubeletReady", "kubelet is posting ready status")));
        List<NodeCondition> all = new ArrayList<>(before);
        all.removeIf(other ->
                kubeletConditions.stream().anyMatch(each -> each.getType().equals(other.getType())));
        kubeletConditions.forEach(each -> all.add(withTimestamps(each, before, now)));
        NodeStatusBuilder status = new NodeStatusBuilder()
                .addNewAddress(settings.address(), "InternalIP")
                .addNewAddress(settings.name(), "Hostname")
                .withCapacity(capacity(settings))
                .withAllocatable(nodeContext.allocatable())
                .withConditions(all)
                .withImages(images)
                .withNodeInfo(systemInfo)
                .withDaemonEndpoints(new NodeDaemonEndpoints(new DaemonEndpoint(kubeletServer.port())));
        if (settings.listenAddress().getAddress().isLoopbackAddress()) {
            status.addNewAddress("localhost", "InternalDNS");
        }
        return status.build();
    }

    private static NodeCondition newCondition(String type, boolean isTrue, String reason, String message) {
        return new NodeCondition(null, null, message, reason, isTrue ? "True" : "False", type);
    }

    /** Keeps the timestamps of an unchanged condition, because the Lease is the heartbeat. */
    private static NodeCondition withTimestamps(NodeCondition desired, List<NodeCondition> before, Instant now) {
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        Optional<NodeCondition> same = before.stream()
                .filter(each -> each.getType().equals(desired.getType())
                        && each.getStatus().equals(desired.getStatus()))
                .findFirst();
        return same.filter(each -> desired.getMessage().equals(each.getMessage()))
                .orElseGet(() -> new NodeConditionBuilder(desired)
                        .withLastHeartbeatTime(time)
                        .withLastTransitionTime(
                                same.map(NodeCondition::getLastTransitionTime).orElse(time))
                        .build());
    }
}
