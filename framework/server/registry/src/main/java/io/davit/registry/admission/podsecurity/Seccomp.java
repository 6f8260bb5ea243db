package io.davit.registry.admission.podsecurity;

import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Forbids disabling seccomp and, at the restricted level, requires a profile. */
final class Seccomp {

    static final Check BASELINE = Check.baseline("seccompProfile_baseline")
            .since(0, SeccompAnnotations::check)
            .since(19, Seccomp::checkValues);

    static final Check RESTRICTED = Check.restricted("seccompProfile_restricted")
            .overriding(BASELINE.id())
            .since(19, Seccomp::check)
            .since(25, ((PodRule) Seccomp::check).notOnWindows());

    private static final String FIELD = "seccompProfile";
    private static final Set<String> ALLOWED_TYPES = Set.of("RuntimeDefault", "Localhost");

    private Seccomp() {}

    private static @Nullable Violation checkValues(EvaluatedPod pod) {
        List<String> setters =
                ViolationText.locations(isForbidden(pod.securityContext()), pod.containersWith(Seccomp::isForbidden));
        if (setters.isEmpty()) {
            return null;
        }
        SortedSet<String> types = new TreeSet<>();
        pod.securityContexts(FIELD).forEach(profile -> types.add(profileType(profile)));
        types.removeAll(ALLOWED_TYPES);
        return new Violation(
                FIELD,
                ViolationText.joinWithAnd(setters) + " must not set securityContext.seccompProfile.type to "
                        + ViolationText.quote(types));
    }

    private static @Nullable Violation check(EvaluatedPod pod) {
        Violation violation = checkValues(pod);
        if (violation != null || isSet(pod.securityContext())) {
            return violation;
        }
        List<String> unset = pod.containersWith(context -> !isSet(context));
        return unset.isEmpty()
                ? null
                : new Violation(
                        FIELD,
                        "pod or " + ViolationText.formatNames("container", unset)
                                + " must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\"");
    }

    private static boolean isSet(JsonNode context) {
        return EvaluatedPod.isSet(context.path(FIELD));
    }

    private static boolean isForbidden(JsonNode context) {
        return isSet(context) && !ALLOWED_TYPES.contains(profileType(context.path(FIELD)));
    }

    private static String profileType(JsonNode profile) {
        return profile.path("type").asString("");
    }
}
