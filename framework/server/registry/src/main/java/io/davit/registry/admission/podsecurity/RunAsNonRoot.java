package io.davit.registry.admission.podsecurity;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Requires {@code runAsNonRoot=true}. */
final class RunAsNonRoot {

    static final Check CHECK = Check.restricted("runAsNonRoot")
            .withRuleSince(0, RunAsNonRoot::check)
            .withRuleSince(35, ((PodRule) RunAsNonRoot::check).exemptUserNamespacePods());

    private static final String VIOLATION_REASON = "runAsNonRoot != true";
    private static final String RUN_AS_NON_ROOT_FIELD = "runAsNonRoot";

    private RunAsNonRoot() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        JsonNode ofPod = pod.securityContext().path(RUN_AS_NON_ROOT_FIELD);
        List<String> setters = ViolationText.describeLocations(
                isFalse(ofPod),
                pod.containerNamesBySecurityContext(context -> isFalse(context.path(RUN_AS_NON_ROOT_FIELD))));
        if (!setters.isEmpty()) {
            return new Violation(
                    VIOLATION_REASON,
                    ViolationText.joinWithAnd(setters) + " must not set securityContext.runAsNonRoot=false");
        }
        List<String> unset = pod.containerNamesBySecurityContext(
                context -> !EvaluatedPod.isSet(context.path(RUN_AS_NON_ROOT_FIELD)));
        return EvaluatedPod.isTrue(ofPod) || unset.isEmpty()
                ? null
                : new Violation(
                        VIOLATION_REASON,
                        "pod or " + ViolationText.formatNames("container", unset)
                                + " must set securityContext.runAsNonRoot=true");
    }

    private static boolean isFalse(JsonNode field) {
        return EvaluatedPod.isSet(field) && !EvaluatedPod.isTrue(field);
    }
}
