package io.davit.generator.rbac;

import io.davit.operator.Desired;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Derives an operator's permissions from the kinds that its methods use. */
final class OperatorPermissions {

    private static final String[] WATCH = {"list", "watch"};

    private final OperatorPlan plan;
    private final List<Permission> rights = new ArrayList<>();

    private OperatorPermissions(OperatorPlan plan) {
        this.plan = plan;
    }

    static Stream<Permission> of(OperatorPlan plan) {
        OperatorPermissions rights = new OperatorPermissions(plan);
        rights.onResource();
        rights.onState();
        plan.steps(Role.DESIRED).forEach(rights::onDesired);
        plan.steps(Role.PARTIAL).forEach(rights::onPartial);
        plan.steps(Role.RELATED).forEach(rights::onRelated);
        plan.retired().forEach(rights::onRetired);
        return rights.rights.stream();
    }

    private void onResource() {
        Class<?> resource = plan.resource();
        add(Permission.on(resource, "", name(), WATCH));
        if (!plan.selector().isEmpty()) {
            // A watch does not distinguish a deleted resource from one that no longer matches the selector.
            add(Permission.on(resource, "", name() + ", selector", "get"));
        }
        if (plan.needsFinalizer()) {
            add(Permission.on(resource, "", name() + ", finalizer", "patch"));
        }
        if (!plan.formerFieldManagers().isEmpty() || !plan.formerFinalizers().isEmpty()) {
            add(Permission.on(resource, "", name() + ", migration", "patch"));
        }
        if (CustomResource.class.isAssignableFrom(resource)) {
            add(Permission.on(resource, "/status", name(), "patch"));
        }
        if (plan.steps(Role.DESIRED).anyMatch(plan::isOwned)) {
            // Required for owner references on clusters with OwnerReferencesPermissionEnforcement, such as OpenShift.
            add(Permission.on(resource, "/finalizers", name() + ", owner references", "update"));
        }
        add(Permission.on(Event.class, "", name(), "create", "patch"));
    }

    private void onState() {
        ExternalPlan external = new ExternalPlan(plan);
        if (!external.storesState()) {
            return;
        }
        if (!plan.needsFinalizer()) {
            add(Permission.on(plan.resource(), "", name() + ", external state", "patch"));
        }
        Set<String> reason = Set.of(name() + ", state key");
        rights.add(new Permission(
                PermissionScope.OWN, "", "secrets", List.of(external.keySecret()), List.of("get"), reason));
        // RBAC cannot restrict create to a name.
        rights.add(new Permission(PermissionScope.OWN, "", "secrets", List.of(), List.of("create"), reason));
    }

    private void onDesired(Step step) {
        Desired desired = step.desired();
        for (Class<?> kind : step.kinds()) {
            add(Permission.on(kind, "", name(step), WATCH), desired.anyNamespace());
            add(Permission.on(kind, "", name(step), "get", "create", "patch"), desired.anyNamespace());
            if (!desired.keep() || desired.recreate() || desired.once()) {
                add(Permission.on(kind, "", name(step), "delete"), desired.anyNamespace());
            } else if (!plan.formerFieldManagers().isEmpty()) {
                // With OwnerReferencesPermissionEnforcement, removing a former owner reference requires it.
                add(Permission.on(kind, "", name(step) + ", migration", "delete"), desired.anyNamespace());
            }
        }
    }

    /** The objects are read through a {@code @Related} method. */
    private void onPartial(Step step) {
        step.kinds()
                .forEach(kind -> add(
                        Permission.on(kind, "", name(step), "patch"),
                        step.desired().anyNamespace()));
    }

    private void onRelated(Step step) {
        add(
                Permission.on(step.gives().type(), "", name(step), WATCH),
                step.related().anyNamespace());
    }

    private void onRetired(Class<?> kind) {
        add(Permission.on(kind, "", name() + ", retired", "list", "watch", "delete"));
    }

    private void add(Permission permission) {
        add(permission, false);
    }

    /**
     * Adds a permission.
     *
     * @param anywhere whether the objects may be outside the watched namespaces, which is always the case for a
     *     cluster-scoped resource
     */
    private void add(Permission permission, boolean anywhere) {
        rights.add(anywhere || !plan.namespaced() ? permission.in(PermissionScope.CLUSTER) : permission);
    }

    private String name() {
        return plan.type().getSimpleName();
    }

    private String name(Step step) {
        return name() + "." + step.name();
    }
}
