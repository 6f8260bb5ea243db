package io.davit.admission.webhook;

import static io.davit.admission.webhook.CelExpressions.FALSE;
import static io.davit.admission.webhook.CelExpressions.TRUE;
import static io.davit.admission.webhook.CelExpressions.and;
import static io.davit.admission.webhook.CelExpressions.not;
import static io.davit.admission.webhook.CelExpressions.or;

import io.davit.admission.verdict.PolicyScope;
import io.davit.admission.webhook.ScopeExpression.DetailLevel;
import io.davit.model.selector.Requirement;
import io.davit.operator.Webhook.FailurePolicy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Separates the requests that some policy fails closed from the others, which fail open. The parts are
 * disjoint and each calls all policies, so that a request is still reviewed exactly once.
 */
final class RequestPartition {

    private final List<PolicyScope> allScopes;
    private final List<PolicyScope> failClosedScopes;
    private final NamespacePartition namespaces;
    private final OutageRule outage;
    private final boolean mutates;
    private final boolean versionConverted;
    private final DetailLevel detailLevel;

    /**
     * The requests of one webhook.
     *
     * @param prefix distinguishes its name
     * @param scopes the scopes whose rules it needs
     */
    record Part(
            String prefix,
            FailurePolicy failurePolicy,
            List<PolicyScope> scopes,
            List<Requirement> namespaces,
            String condition) {

        static Part failingOpen(List<PolicyScope> scopes) {
            return new Part("", FailurePolicy.Ignore, scopes, List.of(), TRUE);
        }

        /** Returns the parts that disregard which of the policies a request matches. */
        static List<Part> coarsest(List<PolicyScope> scopes, OutageRule outage) {
            return List.of(
                    new Part("", FailurePolicy.Fail, scopes, List.of(), outage.condition()),
                    new Part("open.", FailurePolicy.Ignore, scopes, List.of(), not(outage.condition())));
        }
    }

    RequestPartition(
            List<PolicyScope> scopes,
            OutageRule outage,
            boolean mutates,
            boolean versionConverted,
            DetailLevel detailLevel) {
        this.allScopes = scopes;
        this.failClosedScopes = scopes.stream().filter(PolicyScope::failsClosed).toList();
        this.namespaces = NamespacePartition.bySelectors(failClosedScopes.stream()
                .map(PolicyScope::namespaceLabelRequirements)
                .distinct()
                .toList());
        this.outage = outage;
        this.mutates = mutates;
        this.versionConverted = versionConverted;
        this.detailLevel = detailLevel;
    }

    List<Part> computeParts() {
        String anyNamespace = failClosedCondition(failClosedScopes.stream()
                .map(each -> hasPartitionedSelector(each)
                        ? partitionExpression(each, true).toClusterScopedCel()
                        : partitionExpression(
                                        each, each.namespaceLabelRequirements().isEmpty())
                                .toCel()));
        boolean divided = !namespaces.selectors().isEmpty();
        List<Part> parts = new ArrayList<>();
        parts.add(new Part(
                "", FailurePolicy.Fail, failClosedScopes, List.of(), and(anyNamespace, mutationCondition(List.of()))));
        parts.add(new Part(
                "open.",
                FailurePolicy.Ignore,
                allScopes,
                List.of(),
                and(divided ? ScopeExpression.IS_CLUSTER_SCOPED_EXPR : TRUE, not(anyNamespace))));
        if (divided) {
            String remaining = and(not(ScopeExpression.IS_CLUSTER_SCOPED_EXPR), not(anyNamespace));
            namespaces.parts().forEach(part -> parts.addAll(splitByFailurePolicy(part, remaining)));
        }
        return parts.stream().filter(part -> !part.condition().equals(FALSE)).toList();
    }

    private List<Part> splitByFailurePolicy(List<Requirement> part, String remaining) {
        List<PolicyScope> selecting = failClosedScopes.stream()
                .filter(each -> hasPartitionedSelector(each)
                        && NamespacePartition.overlaps(part, each.namespaceLabelRequirements()))
                .toList();
        String closed = failClosedCondition(
                selecting.stream().map(each -> partitionExpression(each, true).toCel()));
        String prefix = "ns-"
                + UUID.nameUUIDFromBytes(part.toString().getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .substring(0, 8) + ".";
        return List.of(
                new Part(
                        prefix,
                        FailurePolicy.Fail,
                        selecting,
                        part,
                        and(remaining, closed, mutationCondition(selecting))),
                new Part("open." + prefix, FailurePolicy.Ignore, allScopes, part, and(remaining, not(closed))));
    }

    private String failClosedCondition(Stream<String> scopeConditions) {
        return and(or(scopeConditions), outage.condition());
    }

    private boolean hasPartitionedSelector(PolicyScope scope) {
        return namespaces.selectors().contains(scope.namespaceLabelRequirements());
    }

    /** Mutating webhooks are called in turn, so a part that depended on the object could match after another one did. */
    private ScopeExpression partitionExpression(PolicyScope scope, boolean selectsNamespace) {
        return mutates
                ? new ScopeExpression(scope, DetailLevel.REQUEST, versionConverted)
                : toScopeExpression(scope, selectsNamespace);
    }

    /** Instead, a mutating webhook is skipped if no policy at all matches the object. */
    private String mutationCondition(List<PolicyScope> selecting) {
        return mutates
                ? or(allScopes.stream()
                        .map(each -> toScopeExpression(
                                        each, each.namespaceLabelRequirements().isEmpty() || selecting.contains(each))
                                .toCel()))
                : TRUE;
    }

    /** @param selectsNamespace whether the policy certainly applies in the namespace; elsewhere its conditions may fail */
    private ScopeExpression toScopeExpression(PolicyScope scope, boolean selectsNamespace) {
        return new ScopeExpression(
                scope,
                detailLevel == DetailLevel.CONDITIONS && !selectsNamespace ? DetailLevel.OBJECT_LABELS : detailLevel,
                versionConverted);
    }
}
