package io.davit.registry.admission.podsecurity;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Forbids setting the SELinux user and role, and allows only container types. */
final class SeLinux {

    static final Check CHECK = Check.baseline("seLinuxOptions")
            .withRuleSince(0, ruleAllowingTypes("container_t", "container_init_t", "container_kvm_t"))
            .withRuleSince(
                    31, ruleAllowingTypes("container_t", "container_init_t", "container_kvm_t", "container_engine_t"));

    private static final String OPTIONS_FIELD = "seLinuxOptions";

    private SeLinux() {}

    private static PodRule ruleAllowingTypes(String... types) {
        Set<String> allowed = Set.of(types);
        return pod -> check(pod, allowed);
    }

    private static @Nullable Violation check(EvaluatedPod pod, Set<String> allowed) {
        List<String> setters = ViolationText.describeLocations(
                isForbidden(pod.securityContext(), allowed),
                pod.containerNamesBySecurityContext(context -> isForbidden(context, allowed)));
        if (setters.isEmpty()) {
            return null;
        }
        List<String> problems = new ArrayList<>();
        SortedSet<String> types = new TreeSet<>(optionValues(pod, "type"));
        types.removeAll(allowed);
        if (!types.isEmpty()) {
            problems.add(ViolationText.formatNames("type", types));
        }
        for (String field : List.of("user", "role")) {
            if (!optionValues(pod, field).isEmpty()) {
                problems.add(field + " may not be set");
            }
        }
        return new Violation(
                OPTIONS_FIELD,
                ViolationText.joinWithAnd(setters) + " set forbidden securityContext.seLinuxOptions: "
                        + String.join("; ", problems));
    }

    private static boolean isForbidden(JsonNode context, Set<String> allowed) {
        JsonNode options = context.path(OPTIONS_FIELD);
        String type = stringField(options, "type");
        return !type.isEmpty() && !allowed.contains(type)
                || !stringField(options, "user").isEmpty()
                || !stringField(options, "role").isEmpty();
    }

    /** Returns all values of a field in the pod. */
    private static List<String> optionValues(EvaluatedPod pod, String field) {
        return pod.securityContextValues(OPTIONS_FIELD).stream()
                .map(options -> stringField(options, field))
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private static String stringField(JsonNode options, String field) {
        return options.path(field).asString("");
    }
}
