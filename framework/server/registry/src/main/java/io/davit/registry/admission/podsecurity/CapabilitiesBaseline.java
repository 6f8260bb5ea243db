package io.davit.registry.admission.podsecurity;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Forbids adding capabilities beyond the default set. */
final class CapabilitiesBaseline {

    static final Check CHECK = Check.baseline("capabilities_baseline").withRuleSince(0, CapabilitiesBaseline::check);

    private static final Set<String> BASELINE_CAPABILITIES = Set.of(
            "AUDIT_WRITE",
            "CHOWN",
            "DAC_OVERRIDE",
            "FOWNER",
            "FSETID",
            "KILL",
            "MKNOD",
            "NET_BIND_SERVICE",
            "SETFCAP",
            "SETGID",
            "SETPCAP",
            "SETUID",
            "SYS_CHROOT");

    private CapabilitiesBaseline() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        String problem = describeDisallowed(pod, BASELINE_CAPABILITIES);
        return problem.isEmpty() ? null : new Violation("non-default capabilities", problem);
    }

    /** Describes the disallowed capabilities that containers add; empty if there are none. */
    static String describeDisallowed(EvaluatedPod pod, Set<String> allowed) {
        SortedSet<String> added = new TreeSet<>();
        List<String> bad = pod.containerNamesBySecurityContext(context -> {
            List<String> more = capabilities(context, "add").stream()
                    .filter(capability -> !allowed.contains(capability))
                    .toList();
            added.addAll(more);
            return !more.isEmpty();
        });
        return bad.isEmpty()
                ? ""
                : ViolationText.formatNames("container", bad) + " must not include " + ViolationText.quote(added)
                        + " in securityContext.capabilities.add";
    }

    /** The capabilities of a container under {@code add} or {@code drop}. */
    static List<String> capabilities(JsonNode context, String field) {
        List<String> all = new ArrayList<>();
        context.path("capabilities").path(field).forEach(capability -> all.add(capability.asString("")));
        return all;
    }
}
