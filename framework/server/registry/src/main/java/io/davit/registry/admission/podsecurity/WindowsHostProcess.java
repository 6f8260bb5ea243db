package io.davit.registry.admission.podsecurity;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Forbids Windows HostProcess containers. */
final class WindowsHostProcess {

    static final Check CHECK = Check.baseline("windowsHostProcess").withRuleSince(0, WindowsHostProcess::check);

    private WindowsHostProcess() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        List<String> setters = ViolationText.describeLocations(
                isHostProcess(pod.securityContext()),
                pod.containerNamesBySecurityContext(WindowsHostProcess::isHostProcess));
        return setters.isEmpty()
                ? null
                : new Violation(
                        "hostProcess",
                        ViolationText.joinWithAnd(setters)
                                + " must not set securityContext.windowsOptions.hostProcess=true");
    }

    private static boolean isHostProcess(JsonNode context) {
        return EvaluatedPod.isTrue(context.path("windowsOptions").path("hostProcess"));
    }
}
