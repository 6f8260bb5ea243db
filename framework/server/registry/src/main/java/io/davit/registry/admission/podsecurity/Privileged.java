package io.davit.registry.admission.podsecurity;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Forbids privileged containers. */
final class Privileged {

    static final Check CHECK = Check.baseline("privileged").withRuleSince(0, Privileged::check);

    private Privileged() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        List<String> bad =
                pod.containerNamesBySecurityContext(context -> EvaluatedPod.isTrue(context.path("privileged")));
        return bad.isEmpty()
                ? null
                : new Violation(
                        "privileged",
                        ViolationText.formatNames("container", bad) + " must not set securityContext.privileged=true");
    }
}
