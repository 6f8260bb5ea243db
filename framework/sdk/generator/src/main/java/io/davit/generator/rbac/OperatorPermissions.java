package io.davit.generator.rbac;

import io.davit.operator.Desired;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.plan.TargetPlan;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Derives an operator's permissions from the kinds that its methods use. */
final class OperatorPermissions {

    private static final String[] WATCH_VERBS = {"list", "watch"};

    private static final String FOR_ROLLOUTS = ", paced rollouts";
    private static final String FOR_ACCEPTED_SPECS = ", last accepted spec";
    private static final String FOR_POD_CAUSES = ", why pods are not ready";
    private static final String FOR_EVICTION_CAUSES = ", rejected evictions";
    private static final String FOR_HEARTBEATS = ", heartbeats in targets";
    private static final String FOR_MAPPED_NAMESPACES = ", namespaces in targets";
    private static final String FOR_ORPHANS = ", orphaning objects in targets";

    private final OperatorPlan plan;
    private final boolean inTarget;
    private final List<Permission> permissions = new ArrayList<>();

    private OperatorPermissions(OperatorPlan plan, boolean inTarget) {
        this.plan = plan;
        this.inTarget = inTarget;
    }

    static Stream<Permission> infer(OperatorPlan plan) {
        OperatorPermissions permissions = new OperatorPermissions(plan, false);
        permissions.addPrimaryResourceRules();
        permissions.addExternalStateRules();
        permissions.addHomeRulesForTargets();
        permissions.steps(Role.DESIRED).forEach(permissions::addDesiredObjectRules);
        plan.steps(Role.GUARD).forEach(permissions::addGuardRules);
        plan.steps(Role.PARTIAL).forEach(permissions::addPartialObjectRules);
        permissions.steps(Role.RELATED).forEach(permissions::addRelatedObjectRules);
        plan.retired().forEach(permissions::addRetiredKindRules);
        return permissions.permissions.stream();
    }

    /** Returns the rules in each target. Those for the watched namespaces apply wherever the administrator binds them. */
    static Stream<Permission> inferForTargets(OperatorPlan plan) {
        OperatorPermissions permissions = new OperatorPermissions(plan, true);
        permissions.addClusterIdentityRule();
        permissions.addLeaseRule(PermissionScope.CLUSTER, TargetPlan.INSTALLATIONS_LEASE, FOR_HEARTBEATS);
        permissions.addMappedNamespaceRules();
        permissions.steps(Role.DESIRED).forEach(permissions::addDesiredObjectRules);
        permissions.steps(Role.RELATED).forEach(permissions::addRelatedObjectRules);
        plan.retiredInTargets().forEach(permissions::addRetiredKindRules);
        permissions.addEscalationRules();
        return permissions.permissions.stream();
    }

    private Stream<Step> steps(Role role) {
        return plan.steps(role).filter(step -> step.isInTarget() == inTarget);
    }

    private void addClusterIdentityRule() {
        permissions.add(new Permission(
                PermissionScope.CLUSTER,
                "",
                "namespaces",
                List.of("kube-system"),
                List.of("get"),
                Set.of(operatorName() + ", the cluster's identity")));
    }

    /** The runtime creates its Leases with server-side apply, for which RBAC can restrict create to a name. */
    private void addLeaseRule(PermissionScope scope, String name, String reason) {
        permissions.add(new Permission(
                scope,
                "coordination.k8s.io",
                "leases",
                List.of(name),
                List.of("get", "create", "patch"),
                Set.of(operatorName() + reason)));
    }

    private void addMappedNamespaceRules() {
        if (new TargetPlan(plan).usesMappedNamespace()) {
            add(Permission.forKind(Namespace.class, "", operatorName() + FOR_MAPPED_NAMESPACES, "create"));
            addLeaseRule(PermissionScope.WATCHED, TargetPlan.NAMESPACE_LEASE, FOR_MAPPED_NAMESPACES);
        }
    }

    private void addHomeRulesForTargets() {
        TargetPlan targets = new TargetPlan(plan);
        if (plan.hasTargets()) {
            addLeaseRule(PermissionScope.OWN, TargetPlan.HEARTBEATS_LEASE, FOR_HEARTBEATS);
        }
        if (targets.usesMappedNamespace()) {
            // A RoleBinding also grants access to its own Namespace.
            permissions.add(Permission.forKind(Namespace.class, "", operatorName() + FOR_MAPPED_NAMESPACES, "get")
                    .withScope(PermissionScope.WATCHED));
        }
        if (targets.marksOrphans()) {
            Permission markers =
                    Permission.forKind(ControllerRevision.class, "", operatorName() + FOR_ORPHANS, "get", "create");
            permissions.add(plan.namespaced() ? markers : markers.withScope(PermissionScope.OWN));
        }
    }

    /** Of the rules for the resources' cluster, only these verbs can be needed in a target too. */
    private void addEscalationRules() {
        if (steps(Role.DESIRED)
                .flatMap(step -> step.kinds().stream())
                .anyMatch(EscalationWarnings::grantsPermissions)) {
            DeclaredPermissions.read(plan.type())
                    .map(rule -> rule.retainVerbs(List.of("bind", "escalate")))
                    .filter(rule -> !rule.verbs().isEmpty())
                    .forEach(this::add);
        }
    }

    static boolean isRuntimeReason(String reason) {
        return Stream.of(
                        FOR_ROLLOUTS,
                        FOR_ACCEPTED_SPECS,
                        FOR_POD_CAUSES,
                        FOR_EVICTION_CAUSES,
                        FOR_HEARTBEATS,
                        FOR_MAPPED_NAMESPACES,
                        FOR_ORPHANS)
                .anyMatch(reason::endsWith);
    }

    private void addPrimaryResourceRules() {
        Class<?> resource = plan.resource();
        add(Permission.forKind(resource, "", operatorName(), WATCH_VERBS));
        if (!plan.selector().isEmpty()) {
            // A watch does not distinguish a deleted resource from one that no longer matches the selector.
            add(Permission.forKind(resource, "", operatorName() + ", selector", "get"));
        }
        if (plan.needsFinalizer()) {
            add(Permission.forKind(resource, "", operatorName() + ", finalizer", "patch"));
        } else if (new ExternalPlan(plan).marksResources()) {
            add(Permission.forKind(resource, "", operatorName() + ", selector", "patch"));
        }
        if (plan.hasTargets()) {
            add(Permission.forKind(resource, "", operatorName() + ", target placements", "patch"));
        }
        if (plan.has(Role.TASK)) {
            add(Permission.forKind(resource, "", operatorName() + ", finished tasks", "patch"));
        }
        if (plan.storesAcceptedSpec()) {
            Permission revisions = Permission.forKind(
                    ControllerRevision.class, "", operatorName() + FOR_ACCEPTED_SPECS, "list", "create", "delete");
            permissions.add(plan.namespaced() ? revisions : revisions.withScope(PermissionScope.OWN));
        }
        if (plan.canBePaced()) {
            add(Permission.forKind(resource, "", operatorName() + FOR_ROLLOUTS, "patch"));
        }
        if (!plan.formerFieldManagers().isEmpty() || !plan.formerFinalizers().isEmpty()) {
            add(Permission.forKind(resource, "", operatorName() + ", migration", "patch"));
        }
        if (CustomResource.class.isAssignableFrom(resource)) {
            add(Permission.forKind(resource, "/status", operatorName(), "patch"));
        }
        if (plan.steps(Role.DESIRED).anyMatch(plan::hasOwnerReference)) {
            // Required for owner references on clusters with OwnerReferencesPermissionEnforcement, such as OpenShift.
            add(Permission.forKind(resource, "/finalizers", operatorName() + ", owner references", "update"));
        }
        add(Permission.forKind(Event.class, "", operatorName(), "create", "patch"));
    }

    private void addExternalStateRules() {
        ExternalPlan external = new ExternalPlan(plan);
        if (!external.storesState()) {
            return;
        }
        if (!plan.needsFinalizer()) {
            add(Permission.forKind(plan.resource(), "", operatorName() + ", external state", "patch"));
        }
        Set<String> reason = Set.of(operatorName() + ", state key");
        permissions.add(new Permission(
                PermissionScope.OWN,
                "",
                "secrets",
                List.of(external.encryptionKeySecretName()),
                external.logsCleanups() ? List.of("get", "patch") : List.of("get"),
                reason));
        // RBAC cannot restrict create to a name.
        permissions.add(new Permission(PermissionScope.OWN, "", "secrets", List.of(), List.of("create"), reason));
    }

    private void addDesiredObjectRules(Step step) {
        Desired desired = step.desiredAnnotation();
        if (step.returnsWorkload()
                && (desired.awaited() || desired.once())
                && !step.kinds().equals(List.of(CronJob.class))) {
            String reason = qualifiedStepName(step) + FOR_POD_CAUSES;
            add(Permission.forKind(Pod.class, "", reason, "list"), desired.anyNamespace());
            add(Permission.forKind(Event.class, "", reason, "list"), desired.anyNamespace());
        }
        for (Class<?> kind : step.kinds()) {
            add(Permission.forKind(kind, "", qualifiedStepName(step), WATCH_VERBS), desired.anyNamespace());
            add(
                    Permission.forKind(kind, "", qualifiedStepName(step), "get", "create", "patch"),
                    desired.anyNamespace());
            boolean shared = inTarget && plan.namespaced() && kind == Namespace.class; // and so never deleted
            if (!shared && (!desired.keep() || desired.recreate() || desired.once())) {
                add(Permission.forKind(kind, "", qualifiedStepName(step), "delete"), desired.anyNamespace());
            } else if (!inTarget && !plan.formerFieldManagers().isEmpty()) {
                // With OwnerReferencesPermissionEnforcement, removing a former owner reference requires it.
                add(
                        Permission.forKind(kind, "", qualifiedStepName(step) + ", migration", "delete"),
                        desired.anyNamespace());
            }
        }
    }

    private void addGuardRules(Step guard) {
        String reason = qualifiedStepName(guard);
        add(Permission.forKind(plan.resource(), "", reason + ", members", "patch"));
        if (guard.memberType() != Pod.class) {
            return;
        }
        add(Permission.forKind(Pod.class, "/eviction", reason, "create"));
        add(Permission.forKind(PodDisruptionBudget.class, "", reason + FOR_EVICTION_CAUSES, "list"));
        boolean ofStatefulSet = plan.guardsPodsOf(plan.step(guard.memberSource()));
        if (ofStatefulSet) {
            add(Permission.forKind(Pod.class, "", reason, "list", "watch", "delete"));
        }
        if (ofStatefulSet || steps(Role.DESIRED).anyMatch(step -> step.kinds().contains(PersistentVolumeClaim.class))) {
            add(Permission.forKind(PersistentVolumeClaim.class, "", reason + ", replacement", "get", "delete"));
        }
    }

    /** The objects are read through a {@code @Related} method. */
    private void addPartialObjectRules(Step step) {
        step.kinds()
                .forEach(kind -> add(
                        Permission.forKind(kind, "", qualifiedStepName(step), "patch"),
                        step.desiredAnnotation().anyNamespace()));
    }

    private void addRelatedObjectRules(Step step) {
        add(
                Permission.forKind(step.resultShape().type(), "", qualifiedStepName(step), WATCH_VERBS),
                step.relatedAnnotation().anyNamespace());
    }

    private void addRetiredKindRules(Class<?> kind) {
        add(Permission.forKind(kind, "", operatorName() + ", retired", "list", "watch", "delete"));
    }

    private void add(Permission permission) {
        add(permission, false);
    }

    /**
     * Adds a permission.
     *
     * @param allNamespaces whether the objects may be outside the watched namespaces, which is always the case for a
     *     cluster-scoped resource
     */
    private void add(Permission permission, boolean allNamespaces) {
        if (inTarget) {
            addInTarget(permission);
        } else {
            permissions.add(
                    allNamespaces || !plan.namespaced() ? permission.withScope(PermissionScope.CLUSTER) : permission);
        }
    }

    /** A RoleBinding also grants access to its own Namespace, so only watching namespaces takes a cluster-wide rule. */
    private void addInTarget(Permission permission) {
        List<String> clusterWide = permission.scope() == PermissionScope.CLUSTER ? List.of(WATCH_VERBS) : List.of();
        Stream.of(
                        permission.retainVerbs(clusterWide),
                        permission.withoutVerbs(clusterWide).withScope(PermissionScope.WATCHED))
                .filter(each -> !each.verbs().isEmpty())
                .forEach(permissions::add);
    }

    private String operatorName() {
        return plan.type().getSimpleName();
    }

    private String qualifiedStepName(Step step) {
        return operatorName() + "." + step.name();
    }
}
