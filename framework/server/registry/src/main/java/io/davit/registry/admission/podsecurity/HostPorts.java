package io.davit.registry.admission.podsecurity;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Forbids host ports. */
final class HostPorts {

    static final Check CHECK = Check.baseline("hostPorts").withRuleSince(0, HostPorts::check);

    private HostPorts() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        SortedSet<String> ports = new TreeSet<>();
        List<String> bad = pod.containerNamesMatching(container -> {
            List<String> containerPorts = container
                    .path("ports")
                    .valueStream()
                    .map(port -> port.path("hostPort").asInt(0))
                    .filter(port -> port != 0)
                    .map(String::valueOf)
                    .toList();
            ports.addAll(containerPorts);
            return !containerPorts.isEmpty();
        });
        return bad.isEmpty()
                ? null
                : new Violation(
                        "hostPort",
                        ViolationText.formatNames("container", bad) + " " + ViolationText.pluralizeUseVerb(bad.size())
                                + " " + ViolationText.pluralize("hostPort", ports.size()) + " "
                                + String.join(", ", ports));
    }
}
