package io.davit.registry.rbac;

import io.davit.model.GroupVersion;
import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.Attributes;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prevents using owner references to delete an object, or to block an owner's deletion, without permission. Disabled by
 * default.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#ownerreferencespermissionenforcement">
 *     OwnerReferencesPermissionEnforcement</a>
 */
public final class OwnerReferencesPermissionEnforcement implements AdmissionPlugin {

    private final Catalog catalog;
    private final Authorizer authorizer;

    public OwnerReferencesPermissionEnforcement(Catalog catalog, Authorizer authorizer) {
        this.catalog = catalog;
        this.authorizer = authorizer;
    }

    @Override
    public String name() {
        return "OwnerReferencesPermissionEnforcement";
    }

    @Override
    public boolean isOnByDefault() {
        return false;
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode object = attributes.object();
        if (object == null || !attributes.isOwnKind()) {
            return;
        }
        JsonNode owners = ownerReferencesOf(object);
        JsonNode before = ownerReferencesOf(attributes.old());
        if (owners.equals(before) || (owners.isEmpty() && before.isEmpty())) {
            return;
        }
        if (attributes.old() != null) {
            requireDeletePermission(attributes);
        }
        Set<JsonNode> blocking = blockingOwners(owners);
        blocking.removeAll(blockingOwners(before));
        blocking.forEach(owner -> requireFinalizersPermission(attributes, owner));
    }

    private void requireDeletePermission(Attributes attributes) {
        Action deletion = new Action.OnResource(
                "delete",
                attributes.target().groupResource().group(),
                attributes.target().groupResource().resource(),
                "",
                attributes.namespace(),
                attributes.name());
        requirePermission(attributes, deletion, "cannot set an ownerRef on a resource you can't delete");
    }

    private void requireFinalizersPermission(Attributes attributes, JsonNode owner) {
        String apiVersion = owner.path("apiVersion").asString("");
        String kind = owner.path("kind").asString("");
        ServedVersion servedVersion =
                catalog.find(GroupVersion.parse(apiVersion).kind(kind));
        if (servedVersion == null) {
            throw attributes.forbidden("cannot set blockOwnerDeletion in this case because cannot find RESTMapping for"
                    + " APIVersion " + apiVersion + " Kind " + kind);
        }
        Action finalizing = new Action.OnResource(
                "update",
                servedVersion.groupResource().group(),
                servedVersion.groupResource().resource(),
                "finalizers",
                servedVersion.storage().namespaced() ? attributes.namespace() : "",
                owner.path("name").asString(""));
        requirePermission(
                attributes,
                finalizing,
                "cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on");
    }

    private void requirePermission(Attributes attributes, Action action, String rejection) {
        var decision = authorizer.decide(attributes.caller(), action);
        if (!decision.allowed()) {
            throw attributes.forbidden(rejection + ": " + decision.reason() + ", <nil>");
        }
    }

    private static JsonNode ownerReferencesOf(@Nullable ObjectNode object) {
        return object == null
                ? MissingNode.getInstance()
                : object.path("metadata").path("ownerReferences");
    }

    /** Returns the owner references with {@code blockOwnerDeletion}. */
    private static Set<JsonNode> blockingOwners(JsonNode owners) {
        Set<JsonNode> blocking = new HashSet<>();
        owners.valueStream()
                .filter(owner -> owner.path("blockOwnerDeletion").asBoolean(false))
                .forEach(blocking::add);
        return blocking;
    }
}
