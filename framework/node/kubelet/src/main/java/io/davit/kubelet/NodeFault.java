package io.davit.kubelet;

import io.davit.kubelet.eviction.ResourcePressure;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A simulated node fault, set by the annotation {@code simulated.davit.io/trouble}. */
enum NodeFault {
    NONE("", "", "", ""),

    /** The kubelet stops sending heartbeats. */
    KUBELET("", "", "", ""),
    NETWORK(
            "Ready",
            "False",
            "KubeletNotReady",
            "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin"
                    + " returns error: cni plugin not initialized"),
    MEMORY("MemoryPressure", "True", "KubeletHasInsufficientMemory", "kubelet has insufficient memory available"),
    DISK("DiskPressure", "True", "KubeletHasDiskPressure", "kubelet has disk pressure"),
    PID("PIDPressure", "True", "KubeletHasInsufficientPID", "kubelet has insufficient PID available");

    static final String FAULT_ANNOTATION = "simulated.davit.io/trouble";

    private final String conditionType;
    private final String status;
    private final String reason;
    private final String message;

    NodeFault(String conditionType, String status, String reason, String message) {
        this.conditionType = conditionType;
        this.status = status;
        this.reason = reason;
        this.message = message;
    }

    /** Returns the resource pressure that makes the node evict pods, if any. */
    Optional<ResourcePressure> resourcePressure(Node node) {
        return switch (this) {
            case MEMORY -> Optional.of(ResourcePressure.ofMemory());
            case DISK -> Optional.of(ResourcePressure.ofDisk(node));
            case PID -> Optional.of(ResourcePressure.ofPids());
            case NONE, KUBELET, NETWORK -> Optional.empty();
        };
    }

    /** Returns the node's fault. An unknown annotation value means no fault. */
    static NodeFault of(Node node) {
        String annotation = Objects.requireNonNullElse(node.getMetadata().getAnnotations(), Map.<String, String>of())
                .getOrDefault(FAULT_ANNOTATION, "")
                .toUpperCase(Locale.ROOT);
        return List.of(values()).stream()
                .filter(each -> each.name().equals(annotation))
                .findFirst()
                .orElse(NONE);
    }

    /** Applies the fault to the conditions of a healthy node. */
    List<NodeCondition> applyTo(List<NodeCondition> healthy) {
        return healthy.stream()
                .map(each -> each.getType().equals(conditionType)
                        ? new NodeConditionBuilder(each)
                                .withStatus(status)
                                .withReason(reason)
                                .withMessage(message)
                                .build()
                        : each)
                .toList();
    }
}
