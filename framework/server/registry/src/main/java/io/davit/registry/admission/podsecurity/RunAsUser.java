package io.davit.registry.admission.podsecurity;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Forbids {@code runAsUser=0}. */
final class RunAsUser {

    static final Check CHECK = Check.restricted("runAsUser")
            .withRuleSince(23, RunAsUser::check)
            .withRuleSince(35, ((PodRule) RunAsUser::check).exemptUserNamespacePods());

    private RunAsUser() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        List<String> setters = ViolationText.describeLocations(
                isRoot(pod.securityContext()), pod.containerNamesBySecurityContext(RunAsUser::isRoot));
        return setters.isEmpty()
                ? null
                : new Violation("runAsUser=0", ViolationText.joinWithAnd(setters) + " must not set runAsUser=0");
    }

    private static boolean isRoot(JsonNode context) {
        JsonNode user = context.path("runAsUser");
        return user.isNumber() && user.longValue() == 0;
    }
}
