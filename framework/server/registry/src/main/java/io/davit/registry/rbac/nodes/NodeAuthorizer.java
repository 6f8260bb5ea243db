package io.davit.registry.rbac.nodes;

import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.selector.FieldSelector;
import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.rbac.Decision;
import io.davit.rbac.Rights;
import io.davit.rbac.RoleRef;
import io.davit.rbac.User;
import io.davit.registry.rbac.StoredRbacAuthorizer;
import io.davit.registry.resource.Catalog;
import io.davit.registry.watchcache.CachedObject;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Grants nodes the permissions of the {@code system:node} ClusterRole, but limits reads to the node itself, its pods
 * and the objects that they need. Other users are authorized by RBAC.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/node/">Using Node Authorization</a>
 */
public final class NodeAuthorizer implements Authorizer {

    private static final RoleRef NODE_CLUSTER_ROLE = new RoleRef("", "system:node");
    private static final String NODE_LEASE_NAMESPACE = "kube-node-lease";
    private static final Set<String> READ_VERBS = Set.of("get", "list", "watch");
    private static final GroupVersionResource VOLUME_ATTACHMENTS_RESOURCE =
            new GroupVersionResource("storage.k8s.io", "v1", "volumeattachments");

    private final Catalog catalog;
    private final StoredRbacAuthorizer rbacAuthorizer;

    public NodeAuthorizer(Catalog catalog, StoredRbacAuthorizer rbacAuthorizer) {
        this.catalog = catalog;
        this.rbacAuthorizer = rbacAuthorizer;
    }

    @Override
    public Decision decide(User user, Action action) {
        Decision rbacDecision = rbacAuthorizer.decide(user, action);
        Decision nodeDecision = rbacDecision.allowed() ? null : authorizeNode(user, action);
        return nodeDecision == null ? rbacDecision : nodeDecision;
    }

    /**
     * Returns the decision for a node, regardless of its bindings. Returns null for other users, and for actions that
     * no node is allowed.
     */
    public @Nullable Decision authorizeNode(User user, Action action) {
        String node = user.node();
        if (node.isEmpty() || !rbacAuthorizer.currentAuthorizer().allows(NODE_CLUSTER_ROLE, action)) {
            return null;
        }
        String rejection = action instanceof Action.OnResource on ? denialReason(node, on) : "";
        return rejection.isEmpty() ? new Decision.Allow("") : new Decision.Deny(rejection);
    }

    /** Returns the underlying RBAC authorizer. */
    public Authorizer rbacAuthorizer() {
        return rbacAuthorizer;
    }

    @Override
    public Rights rights(User user, String namespace) {
        return rbacAuthorizer.rights(user, namespace);
    }

    /** Returns why the node is denied an action that its role allows; empty if it is allowed. */
    private String denialReason(String node, Action.OnResource action) {
        NodePods pods = new NodePods(catalog, node);
        return switch (action.group() + "/" + action.resource()) {
            case "/secrets", "/configmaps", "/persistentvolumeclaims" ->
                action.name().isEmpty()
                        ? "No Object name found"
                        : relationshipDenialReason(
                                node,
                                pods.references(
                                        new PodDependency(action.resource(), action.namespace(), action.name())));
            case "/serviceaccounts" ->
                relationshipDenialReason(
                        node, pods.references(new PodDependency(action.resource(), action.namespace(), action.name())));
            case "/persistentvolumes" -> relationshipDenialReason(node, pods.usesPersistentVolume(action.name()));
            case "storage.k8s.io/volumeattachments" ->
                relationshipDenialReason(node, isAttachedTo(node, action.name()));
            case "/pods" -> READ_VERBS.contains(action.verb()) ? readDenialReason(node, pods, action) : "";
            case "/nodes" ->
                READ_VERBS.contains(action.verb()) && !action.name().equals(node)
                        ? "node " + Json.quote(node) + " cannot read " + Json.quote(action.name())
                                + ", only its own Node object"
                        : "";
            case "storage.k8s.io/csinodes" ->
                action.name().equals(node) || action.name().isEmpty()
                        ? ""
                        : "can only access CSINode with the same name as the requesting node";
            case "coordination.k8s.io/leases" -> leaseDenialReason(node, action);
            default -> "";
        };
    }

    private static String readDenialReason(String node, NodePods pods, Action.OnResource action) {
        if (action.verb().equals("get")) {
            return relationshipDenialReason(node, pods.containsPod(action.namespace(), action.name()));
        }
        return selectsNode(action.fieldSelector(), node)
                ? ""
                : "can only list/watch pods with spec.nodeName field selector";
    }

    private static boolean selectsNode(String fieldSelector, String node) {
        try {
            return FieldSelector.parse(fieldSelector)
                    .terms()
                    .contains(new FieldSelector.Term("spec.nodeName", true, node));
        } catch (ApiException unreadable) {
            return false;
        }
    }

    private static String leaseDenialReason(String node, Action.OnResource action) {
        if (!action.namespace().equals(NODE_LEASE_NAMESPACE)) {
            return "can only access leases in the " + Json.quote(NODE_LEASE_NAMESPACE) + " system namespace";
        }
        return action.name().equals(node) || action.verb().equals("create")
                ? ""
                : "can only access node lease with the same name as the requesting node";
    }

    private boolean isAttachedTo(String node, String attachment) {
        CachedObject cached = catalog.get(VOLUME_ATTACHMENTS_RESOURCE, "", attachment);
        return cached != null
                && cached.tree().path("spec").path("nodeName").asString("").equals(node);
    }

    private static String relationshipDenialReason(String node, boolean related) {
        return related ? "" : "no relationship found between node '" + node + "' and this object";
    }
}
