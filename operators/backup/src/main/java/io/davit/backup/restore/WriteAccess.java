package io.davit.backup.restore;

import io.davit.backup.restore.Planned.Action;
import io.davit.copies.Permission;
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
final class WriteAccess {

    private static final Map<Action, String> VERBS = new EnumMap<>(Map.of(
            Action.CREATE, "create", Action.UNDECIDED, "create", Action.UPDATE, "update", Action.RECREATE, "delete"));

    private final Permission permission;

    WriteAccess(KubernetesClient client) {
        this.permission = new Permission(client);
    }

    /** Throws an exception that lists the missing permissions, if any. */
    void require(List<Planned> planned) {
        Set<ResourceAttributes> needed = new LinkedHashSet<>();
        for (Planned each : planned) {
            String verb = VERBS.get(each.action());
            if (verb != null) {
                needed.add(new ResourceAttributesBuilder()
                        .withNamespace(each.to().namespace())
                        .withVerb(verb)
                        .withGroup(each.to().group())
                        .withResource(each.to().plural())
                        .build());
            }
        }
        if (needed.isEmpty() || permission.hasAll(null)) {
            return;
        }
        Set<String> open = new LinkedHashSet<>();
        for (ResourceAttributes request : needed) {
            String namespace = request.getNamespace();
            boolean allowed = namespace != null && (open.contains(namespace) || permission.hasAll(namespace));
            if (allowed) {
                open.add(Objects.requireNonNull(namespace));
            } else if (!permission.has(request)) {
                throw permission.refused(
                        "%s %s%s"
                                .formatted(
                                        request.getVerb(),
                                        request.getResource(),
                                        namespace == null ? "" : " in namespace " + namespace),
                        Permission.ALL,
                        namespace);
            }
        }
    }
}
