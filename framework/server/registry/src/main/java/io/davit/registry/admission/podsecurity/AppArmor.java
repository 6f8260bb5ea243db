package io.davit.registry.admission.podsecurity;

import io.davit.model.error.Quoted;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Forbids disabling AppArmor, by field or by the deprecated annotation. */
final class AppArmor {

    static final Check CHECK = Check.baseline("appArmorProfile").withRuleSince(0, AppArmor::check);

    private static final String PROFILE_FIELD = "appArmorProfile";
    private static final String ANNOTATION_PREFIX = "container.apparmor.security.beta.kubernetes.io/";
    private static final Set<String> ALLOWED_TYPES = Set.of("RuntimeDefault", "Localhost");

    private AppArmor() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        List<String> setters = ViolationText.describeLocations(
                isForbidden(pod.securityContext()), pod.containerNamesBySecurityContext(AppArmor::isForbidden));
        List<String> values = new ArrayList<>(forbiddenTypes(pod));
        List<String> annotations = forbiddenAnnotations(pod);
        if (!annotations.isEmpty()) {
            values.addAll(annotations);
            setters.add(ViolationText.pluralize("annotation", annotations.size()));
        }
        return setters.isEmpty()
                ? null
                : new Violation(
                        "forbidden AppArmor " + ViolationText.pluralize("profile", values.size()),
                        ViolationText.joinWithAnd(setters) + " must not set AppArmor profile type to "
                                + ViolationText.quote(values));
    }

    private static boolean isForbidden(JsonNode context) {
        JsonNode profile = context.path(PROFILE_FIELD);
        return EvaluatedPod.isSet(profile) && !ALLOWED_TYPES.contains(profileType(profile));
    }

    private static SortedSet<String> forbiddenTypes(EvaluatedPod pod) {
        SortedSet<String> types = new TreeSet<>();
        pod.securityContextValues(PROFILE_FIELD).forEach(profile -> types.add(profileType(profile)));
        types.removeAll(ALLOWED_TYPES);
        return types;
    }

    private static String profileType(JsonNode profile) {
        return profile.path("type").asString("");
    }

    private static List<String> forbiddenAnnotations(EvaluatedPod pod) {
        return pod.annotationKeysWithPrefix(ANNOTATION_PREFIX).stream()
                .filter(name -> !isAllowedProfile(pod.annotation(name)))
                .map(name -> name + "=" + Quoted.of(pod.annotation(name)))
                .sorted()
                .toList();
    }

    private static boolean isAllowedProfile(String profile) {
        return profile.isEmpty() || profile.equals("runtime/default") || profile.startsWith("localhost/");
    }
}
