package io.davit.registry.rbac;

import io.davit.model.GroupVersionResource;
import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.rbac.Binding;
import io.davit.rbac.Decision;
import io.davit.rbac.Rights;
import io.davit.rbac.RoleAuthorizer;
import io.davit.rbac.RoleRef;
import io.davit.rbac.Rule;
import io.davit.rbac.User;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.StoredResource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The RBAC authorizer for the stored roles and bindings.
 *
 * <p>It sees each change before the write is acknowledged, so a client can rely on a binding as soon as it has created
 * it.
 */
public final class StoredRbacAuthorizer implements Authorizer, AutoCloseable {

    private static final String RBAC_API_GROUP = "rbac.authorization.k8s.io";

    private final Catalog catalog;
    private volatile @Nullable RbacState state;
    private boolean closed;

    public StoredRbacAuthorizer(Catalog catalog) {
        this.catalog = catalog;
    }

    @Override
    public Decision decide(User user, Action action) {
        return RoleAuthorizer.isAdministrator(user)
                ? RoleAuthorizer.WITHOUT_A_RULE
                : currentAuthorizer().decide(user, action);
    }

    @Override
    public Rights rights(User user, String namespace) {
        return currentAuthorizer().rights(user, namespace);
    }

    /** Returns an authorizer for the current roles and bindings. */
    public RoleAuthorizer currentAuthorizer() {
        RbacState current = state;
        return current != null && !current.isTerminated() ? current.roleAuthorizer : reload();
    }

    /** Lists and watches all roles and bindings, initially and whenever the store ends a watch. */
    private synchronized RoleAuthorizer reload() {
        RbacState current = state;
        if (current != null && (closed || !current.isTerminated())) {
            return current.roleAuthorizer;
        }
        if (current != null) {
            current.close();
        }
        RbacState next = new RbacState(catalog);
        state = next;
        return next.roleAuthorizer;
    }

    @Override
    public synchronized void close() {
        closed = true;
        RbacState current = state;
        if (current != null) {
            current.close();
        }
    }

    /** The loaded roles and bindings, and the four watches that update them. */
    private static final class RbacState {

        private final RoleAuthorizer roleAuthorizer = new RoleAuthorizer();
        private final List<SynchronousWatcher> watchers;

        RbacState(Catalog catalog) {
            StoredResource clusterRoles = storedResource(catalog, "clusterroles");
            StoredResource namespacedRoles = storedResource(catalog, "roles");
            StoredResource clusterBindings = storedResource(catalog, "clusterrolebindings");
            StoredResource bindings = storedResource(catalog, "rolebindings");
            watchers = List.of(
                    new SynchronousWatcher(clusterRoles, new RoleHandler(roleAuthorizer)),
                    new SynchronousWatcher(namespacedRoles, new RoleHandler(roleAuthorizer)),
                    new SynchronousWatcher(clusterBindings, new BindingHandler(roleAuthorizer)),
                    new SynchronousWatcher(bindings, new BindingHandler(roleAuthorizer)));
        }

        private static StoredResource storedResource(Catalog catalog, String resource) {
            return catalog.require(new GroupVersionResource(RBAC_API_GROUP, "v1", resource))
                    .storage();
        }

        boolean isTerminated() {
            for (SynchronousWatcher each : watchers) {
                if (each.isTerminated()) {
                    return true;
                }
            }
            return false;
        }

        void close() {
            watchers.forEach(SynchronousWatcher::close);
        }
    }

    private record RoleHandler(RoleAuthorizer roleAuthorizer) implements SynchronousWatcher.EventHandler {

        @Override
        public void onUpsert(String namespace, String name, ObjectNode role) {
            roleAuthorizer.role(new RoleRef(namespace, name), Rule.all(role.path("rules")));
        }

        @Override
        public void onDelete(String namespace, String name) {
            roleAuthorizer.withoutRole(new RoleRef(namespace, name));
        }
    }

    private record BindingHandler(RoleAuthorizer roleAuthorizer) implements SynchronousWatcher.EventHandler {

        @Override
        public void onUpsert(String namespace, String name, ObjectNode binding) {
            roleAuthorizer.binding(Binding.of(binding));
        }

        @Override
        public void onDelete(String namespace, String name) {
            roleAuthorizer.withoutBinding(namespace, name);
        }
    }
}
