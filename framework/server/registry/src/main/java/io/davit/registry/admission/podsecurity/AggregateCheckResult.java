package io.davit.registry.admission.podsecurity;

import java.util.List;
import java.util.stream.Collectors;

/** All violations of a pod, in order. */
record AggregateCheckResult(List<Violation> violations) {

    boolean isEmpty() {
        return violations.isEmpty();
    }

    /** Returns the reasons without names, so that similar pods have the same result. */
    String reasons() {
        return violations.stream().map(Violation::reason).collect(Collectors.joining(", "));
    }

    String details() {
        return violations.stream().map(Violation::toString).collect(Collectors.joining(", "));
    }
}
