package io.davit.scheduler.plugin.nodes;

import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.FilterPlugin;
import io.davit.scheduler.plugin.FilterPlugin.NodeCheck;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Filters out nodes that do not declare a feature that the pod needs.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/node-declared-features/">Node declared
 *     features</a>
 */
public final class DeclaredFeatures {

    private DeclaredFeatures() {}

    public static NodeCheck preFilter(PodInfo pod) {
        List<String> required = requiredFeaturesOf(pod.pod().getSpec());
        if (required.isEmpty()) {
            return FilterPlugin.ACCEPT_ALL_NODES;
        }
        return node -> {
            List<String> missing = new ArrayList<>(required);
            missing.removeAll(declaredFeaturesOf(node.node()));
            return missing.isEmpty()
                    ? List.of()
                    : Reason.unresolvable("node declared features check failed - unsatisfied requirements: "
                            + String.join(", ", missing));
        };
    }

    private static List<String> declaredFeaturesOf(Node node) {
        return node.getStatus() == null ? List.of() : node.getStatus().getDeclaredFeatures();
    }

    private static List<String> requiredFeaturesOf(PodSpec pod) {
        List<String> required = new ArrayList<>();
        boolean restartsAll = Stream.concat(pod.getContainers().stream(), pod.getInitContainers().stream())
                .flatMap(container -> container.getRestartPolicyRules().stream())
                .anyMatch(rule -> "RestartAllContainers".equals(rule.getAction()));
        if (restartsAll) {
            required.add("RestartAllContainersOnContainerExits");
        }
        if (Boolean.TRUE.equals(pod.getHostNetwork()) && Boolean.FALSE.equals(pod.getHostUsers())) {
            required.add("UserNamespacesHostNetworkSupport");
        }
        return required;
    }
}
