package io.davit.registry.admission.podsecurity;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Requires dropping all capabilities, and allows adding only {@code NET_BIND_SERVICE}. */
final class CapabilitiesRestricted {

    static final Check CHECK = Check.restricted("capabilities_restricted")
            .withOverriddenCheckId(CapabilitiesBaseline.CHECK.id())
            .withRuleSince(22, CapabilitiesRestricted::check)
            .withRuleSince(25, ((PodRule) CapabilitiesRestricted::check).exemptWindowsPods());

    private CapabilitiesRestricted() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        List<String> problems = new ArrayList<>();
        List<String> keeping = pod.containerNamesBySecurityContext(
                context -> !CapabilitiesBaseline.capabilities(context, "drop").contains("ALL"));
        if (!keeping.isEmpty()) {
            problems.add(ViolationText.formatNames("container", keeping)
                    + " must set securityContext.capabilities.drop=[\"ALL\"]");
        }
        String adding = CapabilitiesBaseline.describeDisallowed(pod, Set.of("NET_BIND_SERVICE"));
        if (!adding.isEmpty()) {
            problems.add(adding);
        }
        return problems.isEmpty() ? null : new Violation("unrestricted capabilities", String.join("; ", problems));
    }
}
