package io.davit.registry.admission.podsecurity;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Forbids the {@code host} field in probes and lifecycle hooks, which would make the kubelet call other hosts. */
final class HostProbesAndLifecycle {

    static final Check CHECK =
            Check.baseline("hostProbesAndHostLifecycle").withRuleSince(34, HostProbesAndLifecycle::check);

    private HostProbesAndLifecycle() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        SortedSet<String> containers = new TreeSet<>();
        SortedSet<String> hosts = new TreeSet<>();
        for (JsonNode container : pod.containers()) {
            List<String> containerHosts = probeAndLifecycleHosts(container);
            if (!containerHosts.isEmpty()) {
                containers.add(EvaluatedPod.nameOf(container));
                hosts.addAll(containerHosts);
            }
        }
        return containers.isEmpty()
                ? null
                : new Violation(
                        "probe or lifecycle host",
                        ViolationText.formatNames("container", containers) + " "
                                + ViolationText.pluralizeUseVerb(containers.size()) + " "
                                + ViolationText.formatNames("probe or lifecycle host", hosts));
    }

    private static List<String> probeAndLifecycleHosts(JsonNode container) {
        JsonNode lifecycle = container.path("lifecycle");
        return Stream.of(
                        container.path("livenessProbe"),
                        container.path("readinessProbe"),
                        container.path("startupProbe"),
                        lifecycle.path("postStart"),
                        lifecycle.path("preStop"))
                .flatMap(handler -> Stream.of(handler.path("httpGet"), handler.path("tcpSocket")))
                .map(action -> action.path("host").asString(""))
                .filter(host -> !host.isEmpty())
                .toList();
    }
}
