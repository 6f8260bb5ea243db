package io.davit.node;

import io.davit.node.eviction.Shortage;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** What is wrong with a node, as its annotation {@code simulated.davit.io/trouble} says. */
enum Trouble {
    NONE("", "", "", ""),

    /** The agent is silent. */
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

    static final String ANNOTATION = "simulated.davit.io/trouble";

    private final String condition;
    private final String status;
    private final String reason;
    private final String message;

    Trouble(String condition, String status, String reason, String message) {
        this.condition = condition;
        this.status = status;
        this.reason = reason;
        this.message = message;
    }

    /** What the node has too little of, so that it ends pods. */
    Optional<Shortage> shortage(Node node) {
        return switch (this) {
            case MEMORY -> Optional.of(Shortage.ofMemory());
            case DISK -> Optional.of(Shortage.ofDisk(node));
            case PID -> Optional.of(Shortage.ofProcesses());
            case NONE, KUBELET, NETWORK -> Optional.empty();
        };
    }

    /** None where the annotation names nothing that is known. */
    static Trouble of(Node node) {
        String said = Objects.requireNonNullElse(node.getMetadata().getAnnotations(), Map.<String, String>of())
                .getOrDefault(ANNOTATION, "")
                .toUpperCase(Locale.ROOT);
        return List.of(values()).stream()
                .filter(each -> each.name().equals(said))
                .findFirst()
                .orElse(NONE);
    }

    /** The conditions of a node that is well, with what is wrong. */
    List<NodeCondition> in(List<NodeCondition> well) {
        return well.stream()
                .map(each -> each.getType().equals(condition)
                        ? new NodeConditionBuilder(each)
                                .withStatus(status)
                                .withReason(reason)
                                .withMessage(message)
                                .build()
                        : each)
                .toList();
    }
}
