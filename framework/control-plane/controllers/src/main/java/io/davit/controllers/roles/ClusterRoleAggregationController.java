package io.davit.controllers.roles;

import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.client.LabelSelectors;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.controller.ControlPlaneCluster;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sets the rules of a ClusterRole with an {@code aggregationRule} to those of all ClusterRoles that its selectors
 * match.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/#aggregated-clusterroles">Aggregated
 *     ClusterRoles</a>
 */
public final class ClusterRoleAggregationController implements Controller {

    private static final Set<String> USER_FACING_ROLES = Set.of("admin", "edit", "view");

    @Override
    public String name() {
        return "clusterrole-aggregation-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        List<Cache<ClusterRole>> roles = new ArrayList<>();
        // Any role may contribute to any aggregated role.
        roles.add(cluster.watchAll(
                ClusterRole.class,
                changed -> roles.isEmpty()
                        ? List.of()
                        : roles.getFirst().all().stream()
                                .filter(ClusterRoleAggregationController::hasAggregationRule)
                                .map(Key::of)
                                .toList()));
        ControlPlaneCluster.of(cluster)
                .addStartupCheck(() -> describeUnaggregatedRole(roles.getFirst().all()));
        return key -> {
            roles.getFirst()
                    .get(key)
                    .filter(ClusterRoleAggregationController::hasAggregationRule)
                    .ifPresent(role -> {
                        List<PolicyRule> rules =
                                aggregatedRules(role, roles.getFirst().all());
                        if (!rules.equals(role.getRules())) {
                            applyRules(cluster, role, rules);
                        }
                    });
            return Result.done();
        };
    }

    /** Describes the first of the default user-facing roles whose rules are not aggregated yet. */
    private static Optional<String> describeUnaggregatedRole(List<ClusterRole> all) {
        return all.stream()
                .filter(role -> USER_FACING_ROLES.contains(role.getMetadata().getName()) && hasAggregationRule(role))
                .filter(role -> !aggregatedRules(role, all).equals(role.getRules()))
                .map(role -> "the aggregated rules of ClusterRole "
                        + role.getMetadata().getName())
                .findFirst();
    }

    private static boolean hasAggregationRule(ClusterRole role) {
        return role.getAggregationRule() != null;
    }

    /** Returns the distinct rules of the matching roles, ordered by selector and then by role name. */
    static List<PolicyRule> aggregatedRules(ClusterRole role, List<ClusterRole> all) {
        Set<PolicyRule> rules = new LinkedHashSet<>();
        for (LabelSelector selector : role.getAggregationRule().getClusterRoleSelectors()) {
            all.stream()
                    .filter(other -> !other.getMetadata()
                            .getName()
                            .equals(role.getMetadata().getName()))
                    .filter(other ->
                            LabelSelectors.matches(selector, other.getMetadata().getLabels()))
                    .forEach(other -> rules.addAll(other.getRules()));
        }
        return List.copyOf(rules);
    }

    private void applyRules(Cluster cluster, ClusterRole role, List<PolicyRule> rules) {
        cluster.client()
                .resource(new ClusterRoleBuilder()
                        .withNewMetadata()
                        .withName(role.getMetadata().getName())
                        .endMetadata()
                        .withRules(rules)
                        .build())
                .patch(new PatchContext.Builder()
                        .withPatchType(PatchType.SERVER_SIDE_APPLY)
                        .withFieldManager(name())
                        .withForce(true)
                        .build());
    }
}
