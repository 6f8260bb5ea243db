package io.davit.registry.admission.podsecurity;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Forbids {@code runAsUser=0}. */
final class RunAsUser {

    static final Check CHECK = Check.restricted("runAsUser")
            .since(23, RunAsUser::check)
            .since(35, ((PodRule) RunAsUser::check).exceptInUserNamespace());

    private RunAsUser() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        List<String> setters =
                ViolationText.locations(isRoot(pod.securityContext()), pod.containersWith(RunAsUser::isRoot));
        return setters.isEmpty()
                ? null
                : new Violation("runAsUser=0", ViolationText.joinWithAnd(setters) + " must not set runAsUser=0");
    }

    private static boolean isRoot(JsonNode context) {
        JsonNode user = context.path("runAsUser");
        return user.isNumber() && user.longValue() == 0;
    }
}
