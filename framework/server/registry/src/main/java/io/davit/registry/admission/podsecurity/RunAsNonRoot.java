package io.davit.registry.admission.podsecurity;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Requires {@code runAsNonRoot=true}. */
final class RunAsNonRoot {

    static final Check CHECK = Check.restricted("runAsNonRoot")
            .since(0, RunAsNonRoot::check)
            .since(35, ((PodRule) RunAsNonRoot::check).exceptInUserNamespace());

    private static final String REASON = "runAsNonRoot != true";
    private static final String FIELD = "runAsNonRoot";

    private RunAsNonRoot() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        JsonNode ofPod = pod.securityContext().path(FIELD);
        List<String> setters =
                ViolationText.locations(isFalse(ofPod), pod.containersWith(context -> isFalse(context.path(FIELD))));
        if (!setters.isEmpty()) {
            return new Violation(
                    REASON, ViolationText.joinWithAnd(setters) + " must not set securityContext.runAsNonRoot=false");
        }
        List<String> unset = pod.containersWith(context -> !EvaluatedPod.isSet(context.path(FIELD)));
        return EvaluatedPod.isTrue(ofPod) || unset.isEmpty()
                ? null
                : new Violation(
                        REASON,
                        "pod or " + ViolationText.formatNames("container", unset)
                                + " must set securityContext.runAsNonRoot=true");
    }

    private static boolean isFalse(JsonNode field) {
        return EvaluatedPod.isSet(field) && !EvaluatedPod.isTrue(field);
    }
}
