package io.davit.apiserver.authorization;

import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.rbac.Decision;
import io.davit.rbac.Rights;
import io.davit.rbac.RoleAuthorizer;
import io.davit.rbac.Rule;
import io.davit.rbac.User;
import io.davit.registry.rbac.nodes.NodeAuthorizer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Consults authorizers in order until one allows or denies the request. Administrators bypass the chain. */
final class UnionAuthorizer implements Authorizer {

    private final Supplier<List<ChainedAuthorizer>> authorizers;
    private final NodeAuthorizer nodeAndRbacAuthorizer;

    UnionAuthorizer(Supplier<List<ChainedAuthorizer>> authorizers, NodeAuthorizer nodeAndRbacAuthorizer) {
        this.authorizers = authorizers;
        this.nodeAndRbacAuthorizer = nodeAndRbacAuthorizer;
    }

    @Override
    public Decision decide(User user, Action action) {
        if (RoleAuthorizer.isAdministrator(user)) {
            return RoleAuthorizer.WITHOUT_A_RULE;
        }
        List<String> reasons = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (ChainedAuthorizer each : authorizers.get()) {
            switch (each.authorize(nodeAndRbacAuthorizer, user, action)) {
                case AuthorizerResult.FinalDecision(Decision decision) -> {
                    return decision;
                }
                case AuthorizerResult.NoOpinion(String reason, String failure) -> {
                    reasons.add(reason);
                    failures.add(failure);
                }
            }
        }
        reasons.removeIf(String::isEmpty);
        return new Decision.Deny(String.join("\n", reasons), joinErrors(failures));
    }

    @Override
    public Rights rights(User user, String namespace) {
        List<Rule> rules = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        boolean complete = true;
        for (ChainedAuthorizer each : authorizers.get()) {
            Rights granted = each.resolveRules(nodeAndRbacAuthorizer, user, namespace);
            rules.addAll(granted.rules());
            problems.add(granted.problem());
            complete &= granted.complete();
        }
        return new Rights(rules, complete, joinErrors(problems));
    }

    /** Formats errors like upstream's aggregate error. */
    private static String joinErrors(List<String> problems) {
        List<String> all =
                problems.stream().filter(each -> !each.isEmpty()).distinct().toList();
        return all.size() > 1 ? "[" + String.join(", ", all) + "]" : String.join("", all);
    }
}
