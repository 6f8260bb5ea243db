package io.davit.registry.admission.podsecurity;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Forbids {@code hostPath} volumes. */
final class HostPathVolumes {

    static final Check CHECK = Check.baseline("hostPathVolumes").withRuleSince(0, HostPathVolumes::check);

    private HostPathVolumes() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        List<String> bad = pod.spec()
                .path("volumes")
                .valueStream()
                .filter(volume -> EvaluatedPod.isSet(volume.path("hostPath")))
                .map(EvaluatedPod::nameOf)
                .toList();
        return bad.isEmpty() ? null : new Violation("hostPath volumes", ViolationText.formatNames("volume", bad));
    }
}
