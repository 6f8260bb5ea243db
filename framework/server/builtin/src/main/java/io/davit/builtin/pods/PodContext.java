package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import java.util.Map;
import java.util.Set;

/**
 * The pod-level information that container validation needs.
 *
 * @param isPod whether the spec belongs to a pod and not to a template
 * @param volumes the valid volumes by name
 * @param claims the names of the pod's resource claims
 */
record PodContext(Field spec, boolean isPod, Map<String, Field> volumes, Set<String> claims, FieldValidator validator) {

    /** Returns whether the pod uses the host's user namespace, which is the default. */
    boolean hostUsers() {
        Field hostUsersField = spec.get("hostUsers");
        return hostUsersField.isAbsent() || hostUsersField.isTrue();
    }

    long gracePeriod() {
        return spec.get("terminationGracePeriodSeconds").number();
    }
}
