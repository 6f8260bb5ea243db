package io.davit.scheduler.plugin.nodes;

import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.FilterPlugin;
import io.davit.scheduler.plugin.FilterPlugin.Check;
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

    public static Check of(PodInfo pod) {
        List<String> needed = needed(pod.pod().getSpec());
        if (needed.isEmpty()) {
            return FilterPlugin.ANY_NODE;
        }
        return node -> {
            List<String> missing = new ArrayList<>(needed);
            missing.removeAll(declared(node.node()));
            return missing.isEmpty()
                    ? List.of()
                    : Reason.lasting("node declared features check failed - unsatisfied requirements: "
                            + String.join(", ", missing));
        };
    }

    private static List<String> declared(Node node) {
        return node.getStatus() == null ? List.of() : node.getStatus().getDeclaredFeatures();
    }

    private static List<String> needed(PodSpec pod) {
        List<String> needed = new ArrayList<>();
        boolean restartsAll = Stream.concat(pod.getContainers().stream(), pod.getInitContainers().stream())
                .flatMap(container -> container.getRestartPolicyRules().stream())
                .anyMatch(rule -> "RestartAllContainers".equals(rule.getAction()));
        if (restartsAll) {
            needed.add("RestartAllContainersOnContainerExits");
        }
        if (Boolean.TRUE.equals(pod.getHostNetwork()) && Boolean.FALSE.equals(pod.getHostUsers())) {
            needed.add("UserNamespacesHostNetworkSupport");
        }
        return needed;
    }
}
