package io.davit.registry.admission.podsecurity;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Requires the default, masked {@code /proc} mount. Below the restricted level, pods in a user namespace are exempt.
 */
final class ProcMount {

    static final Check BASELINE_CHECK = Check.baseline("procMount")
            .withRuleSince(0, ProcMount::check)
            .withRuleSince(35, ((PodRule) ProcMount::check).exemptUserNamespacePods());

    static final Check RESTRICTED_CHECK = Check.restricted("procMount_restricted")
            .withOverriddenCheckId(BASELINE_CHECK.id())
            .withRuleSince(35, ProcMount::check);

    private ProcMount() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        SortedSet<String> types = new TreeSet<>();
        List<String> bad = pod.containerNamesBySecurityContext(context -> {
            JsonNode type = context.path("procMount");
            boolean unusual = EvaluatedPod.isSet(type) && !type.asString("").equals("Default");
            if (unusual) {
                types.add(type.asString(""));
            }
            return unusual;
        });
        return bad.isEmpty()
                ? null
                : new Violation(
                        "procMount",
                        ViolationText.formatNames("container", bad) + " must not set securityContext.procMount to "
                                + ViolationText.quote(types));
    }
}
