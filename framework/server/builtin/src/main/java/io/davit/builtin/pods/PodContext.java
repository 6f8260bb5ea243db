package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import java.util.Map;
import java.util.Set;

/**
 * The pod-level information that container validation needs.
 *
 * @param isPod whether the spec belongs to a pod and not to a template
 * @param volumesByName the valid volumes by name
 * @param resourceClaimNames the names of the pod's resource claims
 */
record PodContext(
        Field spec,
        boolean isPod,
        Map<String, Field> volumesByName,
        Set<String> resourceClaimNames,
        FieldValidator validator) {

    /** Returns whether the pod uses the host's user namespace, which is the default. */
    boolean usesHostUsers() {
        Field hostUsersField = spec.get("hostUsers");
        return hostUsersField.isAbsent() || hostUsersField.isTrue();
    }

    long terminationGracePeriodSeconds() {
        return spec.get("terminationGracePeriodSeconds").longValue();
    }
}
