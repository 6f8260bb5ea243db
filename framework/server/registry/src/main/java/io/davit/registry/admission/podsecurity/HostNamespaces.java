package io.davit.registry.admission.podsecurity;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Forbids sharing the host's namespaces. */
final class HostNamespaces {

    static final Check CHECK = Check.baseline("hostNamespaces").withRuleSince(0, HostNamespaces::check);

    private HostNamespaces() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        String shared = Stream.of("hostNetwork", "hostPID", "hostIPC")
                .filter(field -> EvaluatedPod.isTrue(pod.spec().path(field)))
                .map(field -> field + "=true")
                .collect(Collectors.joining(", "));
        return shared.isEmpty() ? null : new Violation("host namespaces", shared);
    }
}
