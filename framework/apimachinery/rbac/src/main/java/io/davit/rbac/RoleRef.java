package io.davit.rbac;

import io.davit.model.json.Json;

/** Names a Role, or, with an empty namespace, a ClusterRole. */
public record RoleRef(String namespace, String name) {

    String kind() {
        return namespace.isEmpty() ? "ClusterRole" : "Role";
    }

    String notFoundMessage() {
        return (namespace.isEmpty() ? "clusterrole" : "role") + ".rbac.authorization.k8s.io " + Json.quote(name)
                + " not found";
    }
}
