package io.davit.registry.admission.quota;

import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Identifies the requests that can change quota usage. The usage of most objects is constant. */
final class QuotaRequestFilter {

    private QuotaRequestFilter() {}

    static boolean affectsUsage(Attributes attributes) {
        String subresource = attributes.target().subresource();
        return switch (attributes.target().groupResource().toString()) {
            case "pods" -> affectsPodUsage(attributes, subresource);
            case "services" -> subresource.isEmpty();
            case "persistentvolumeclaims" -> Set.of("", "status").contains(subresource);
            default -> attributes.operation() == Operation.CREATE && subresource.isEmpty();
        };
    }

    /** {@code activeDeadlineSeconds} changes which quota scopes match a pod, and a resize changes its usage. */
    private static boolean affectsPodUsage(Attributes attributes, String subresource) {
        boolean updates = attributes.operation() == Operation.UPDATE;
        ObjectNode old = attributes.old();
        ObjectNode object = attributes.object();
        return switch (subresource) {
            case "" -> !updates || old == null || object == null || hasDeadline(old) != hasDeadline(object);
            case "resize" -> updates;
            default -> false;
        };
    }

    private static boolean hasDeadline(ObjectNode pod) {
        return pod.path("spec").hasNonNull("activeDeadlineSeconds");
    }
}
