package io.davit.backup.restore;

import io.davit.backup.restore.PlannedAction.Action;
import io.davit.locations.AccessChecker;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributes;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Checks the permissions for all planned writes before the first one. */
final class WriteAccessCheck {

    private static final Map<Action, String> VERBS_BY_ACTION = new EnumMap<>(Map.of(
            Action.CREATE, "create", Action.UNDECIDED, "create", Action.UPDATE, "update", Action.RECREATE, "delete"));

    private final AccessChecker accessChecker;

    WriteAccessCheck(KubernetesClient client) {
        this.accessChecker = new AccessChecker(client);
    }

    /** Throws an exception that lists the missing permissions, if any. */
    void requirePermissions(List<PlannedAction> planned) {
        Set<ResourceAttributes> required = new LinkedHashSet<>();
        for (PlannedAction each : planned) {
            String verb = VERBS_BY_ACTION.get(each.action());
            if (verb != null) {
                required.add(new ResourceAttributesBuilder()
                        .withNamespace(each.targetPath().namespace())
                        .withVerb(verb)
                        .withGroup(each.targetPath().group())
                        .withResource(each.targetPath().plural())
                        .build());
            }
        }
        if (required.isEmpty() || accessChecker.hasAllPermissions(null)) {
            return;
        }
        Set<String> fullAccessNamespaces = new LinkedHashSet<>();
        for (ResourceAttributes request : required) {
            String namespace = request.getNamespace();
            boolean allowed = namespace != null
                    && (fullAccessNamespaces.contains(namespace) || accessChecker.hasAllPermissions(namespace));
            if (allowed) {
                fullAccessNamespaces.add(Objects.requireNonNull(namespace));
            } else if (!accessChecker.isAllowed(request)) {
                throw accessChecker.forbiddenException(
                        "%s %s%s"
                                .formatted(
                                        request.getVerb(),
                                        request.getResource(),
                                        namespace == null ? "" : " in namespace " + namespace),
                        AccessChecker.CLUSTER_ADMIN_ROLE,
                        namespace);
            }
        }
    }
}
