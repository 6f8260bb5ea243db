package io.davit.registry.admission.podsecurity;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Requires {@code allowPrivilegeEscalation=false}. */
final class PrivilegeEscalation {

    static final Check CHECK = Check.restricted("allowPrivilegeEscalation")
            .withRuleSince(8, PrivilegeEscalation::check)
            .withRuleSince(25, ((PodRule) PrivilegeEscalation::check).exemptWindowsPods());

    private PrivilegeEscalation() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        List<String> bad =
                pod.containerNamesBySecurityContext(context -> !isFalse(context.path("allowPrivilegeEscalation")));
        return bad.isEmpty()
                ? null
                : new Violation(
                        "allowPrivilegeEscalation != false",
                        ViolationText.formatNames("container", bad)
                                + " must set securityContext.allowPrivilegeEscalation=false");
    }

    private static boolean isFalse(JsonNode node) {
        return node.isBoolean() && !node.booleanValue();
    }
}
