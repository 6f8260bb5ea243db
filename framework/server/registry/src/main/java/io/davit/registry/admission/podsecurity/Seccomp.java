package io.davit.registry.admission.podsecurity;

import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Forbids disabling seccomp and, at the restricted level, requires a profile. */
final class Seccomp {

    static final Check BASELINE_CHECK = Check.baseline("seccompProfile_baseline")
            .withRuleSince(0, SeccompAnnotations::check)
            .withRuleSince(19, Seccomp::checkBaseline);

    static final Check RESTRICTED_CHECK = Check.restricted("seccompProfile_restricted")
            .withOverriddenCheckId(BASELINE_CHECK.id())
            .withRuleSince(19, Seccomp::checkRestricted)
            .withRuleSince(25, ((PodRule) Seccomp::checkRestricted).exemptWindowsPods());

    private static final String PROFILE_FIELD = "seccompProfile";
    private static final Set<String> ALLOWED_TYPES = Set.of("RuntimeDefault", "Localhost");

    private Seccomp() {}

    private static @Nullable Violation checkBaseline(EvaluatedPod pod) {
        List<String> setters = ViolationText.describeLocations(
                isForbidden(pod.securityContext()), pod.containerNamesBySecurityContext(Seccomp::isForbidden));
        if (setters.isEmpty()) {
            return null;
        }
        SortedSet<String> types = new TreeSet<>();
        pod.securityContextValues(PROFILE_FIELD).forEach(profile -> types.add(profileType(profile)));
        types.removeAll(ALLOWED_TYPES);
        return new Violation(
                PROFILE_FIELD,
                ViolationText.joinWithAnd(setters) + " must not set securityContext.seccompProfile.type to "
                        + ViolationText.quote(types));
    }

    private static @Nullable Violation checkRestricted(EvaluatedPod pod) {
        Violation violation = checkBaseline(pod);
        if (violation != null || hasProfile(pod.securityContext())) {
            return violation;
        }
        List<String> unset = pod.containerNamesBySecurityContext(context -> !hasProfile(context));
        return unset.isEmpty()
                ? null
                : new Violation(
                        PROFILE_FIELD,
                        "pod or " + ViolationText.formatNames("container", unset)
                                + " must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\"");
    }

    private static boolean hasProfile(JsonNode context) {
        return EvaluatedPod.isSet(context.path(PROFILE_FIELD));
    }

    private static boolean isForbidden(JsonNode context) {
        return hasProfile(context) && !ALLOWED_TYPES.contains(profileType(context.path(PROFILE_FIELD)));
    }

    private static String profileType(JsonNode profile) {
        return profile.path("type").asString("");
    }
}
