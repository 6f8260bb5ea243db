package io.davit.app.permissions;

import io.davit.admin.client.ClientException;
import io.davit.admin.client.RawApiClient;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the roles and bindings from a cluster. */
final class ClusterRbacReader {

    private static final String RBAC_API_PATH = "/apis/rbac.authorization.k8s.io/v1/";
    private static final Map<String, String> KINDS_BY_RESOURCE = Map.of(
            "clusterroles", "ClusterRole",
            "clusterrolebindings", "ClusterRoleBinding",
            "roles", "Role",
            "rolebindings", "RoleBinding");

    private ClusterRbacReader() {}

    static RbacIndex read(RawApiClient api) {
        RbacIndex rbacIndex = new RbacIndex();
        KINDS_BY_RESOURCE.forEach((resource, kind) -> {
            RawApiClient.ApiResponse response = api.get(RBAC_API_PATH + resource);
            if (!response.isOk()) {
                throw new ClientException(
                        "cannot read the RBAC roles from " + api.server() + ": " + response.message());
            }
            for (JsonNode item : response.body().path("items")) {
                if (item instanceof ObjectNode object) {
                    String name = object.path("metadata").path("name").asString("");
                    String namespace = object.path("metadata").path("namespace").asString("");
                    String role = kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
                    rbacIndex.add(object.put("kind", kind), index -> role + ", rule " + (index + 1));
                }
            }
        });
        return rbacIndex;
    }
}
