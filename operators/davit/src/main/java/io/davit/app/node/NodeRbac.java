package io.davit.app.node;

import io.davit.admin.client.RawApiClient;
import io.davit.assembly.BundledManifests;
import io.davit.cri.linux.NodeException;
import io.davit.kubelet.NodeIdentities;
import io.davit.model.json.Json;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The RBAC roles and bindings that real nodes need in addition to the Node authorizer. */
public final class NodeRbac {

    /** The group that join tokens authenticate as. */
    static final String BOOTSTRAP_GROUP = "system:bootstrappers:davit:node";

    private static final String RBAC_API_GROUP = "rbac.authorization.k8s.io";
    private static final String NETWORK_ROLE = "davit:node-network";
    private static final String CSR_ROLE_PREFIX = "system:certificates.k8s.io:certificatesigningrequests:";

    private NodeRbac() {}

    /** Allows nodes to read what kube-proxy, CoreDNS and a network plugin read, and to renew their certificates. */
    public static void grantNodePermissions(Consumer<ObjectNode> apply) {
        ObjectNode role = newObject(RBAC_API_GROUP + "/v1", "ClusterRole", NETWORK_ROLE);
        ArrayNode rules = role.putArray("rules");
        addWatchRule(rules, "", "namespaces", "nodes", "persistentvolumes", "pods", "services");
        addWatchRule(rules, "discovery.k8s.io", "endpointslices");
        addWatchRule(rules, "networking.k8s.io", "networkpolicies");
        apply.accept(role);
        bindRoleToGroup(apply, NETWORK_ROLE, NETWORK_ROLE, NodeIdentities.NODES_GROUP);
        bindRoleToGroup(
                apply,
                "davit:node-certificate-renewal",
                CSR_ROLE_PREFIX + "selfnodeclient",
                NodeIdentities.NODES_GROUP);
    }

    /** Grants what {@code davit node join} needs: the nodes' permissions, and node certificates for join tokens. */
    static void grantJoinPermissions(RawApiClient api) {
        Consumer<ObjectNode> apply = object -> requireSuccess(api.apply(BundledManifests.apiPath(object), object));
        grantNodePermissions(apply);
        bindRoleToGroup(apply, "davit:node-bootstrap", "system:node-bootstrapper", BOOTSTRAP_GROUP);
        bindRoleToGroup(apply, "davit:node-bootstrap-approval", CSR_ROLE_PREFIX + "nodeclient", BOOTSTRAP_GROUP);
    }

    static ObjectNode newObject(String version, String kind, String name) {
        ObjectNode object = Json.object().put("apiVersion", version).put("kind", kind);
        object.putObject("metadata").put("name", name);
        return object;
    }

    static ObjectNode requireSuccess(RawApiClient.ApiResponse response) {
        if (response.code() >= 300) {
            throw new NodeException(
                    response.code() == 401
                            ? "the server rejected the credentials: the token may have expired, or the server is not running with --runtime containerd or none"
                            : response.message());
        }
        return response.body();
    }

    private static void addWatchRule(ArrayNode rules, String group, String... resources) {
        ObjectNode rule = rules.addObject();
        rule.putArray("apiGroups").add(group);
        List.of(resources).forEach(rule.putArray("resources")::add);
        rule.putArray("verbs").add("list").add("watch");
    }

    private static void bindRoleToGroup(Consumer<ObjectNode> apply, String name, String role, String group) {
        ObjectNode binding = newObject(RBAC_API_GROUP + "/v1", "ClusterRoleBinding", name);
        binding.putObject("roleRef")
                .put("apiGroup", RBAC_API_GROUP)
                .put("kind", "ClusterRole")
                .put("name", role);
        binding.putArray("subjects")
                .addObject()
                .put("apiGroup", RBAC_API_GROUP)
                .put("kind", "Group")
                .put("name", group);
        apply.accept(binding);
    }
}
