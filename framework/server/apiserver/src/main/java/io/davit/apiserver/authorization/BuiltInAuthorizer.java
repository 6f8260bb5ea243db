package io.davit.apiserver.authorization;

import io.davit.rbac.Action;
import io.davit.rbac.Decision;
import io.davit.rbac.Rights;
import io.davit.rbac.Rule;
import io.davit.rbac.User;
import io.davit.registry.rbac.nodes.NodeAuthorizer;
import java.util.List;

/** The authorizers that decide without calling a webhook. */
enum BuiltInAuthorizer implements ChainedAuthorizer {
    ALWAYS_ALLOW {
        @Override
        public AuthorizerResult authorize(NodeAuthorizer delegate, User user, Action action) {
            return new AuthorizerResult.FinalDecision(new Decision.Allow(""));
        }

        @Override
        public Rights resolveRules(NodeAuthorizer delegate, User user, String namespace) {
            return new Rights(
                    List.of(
                            new Rule(List.of("*"), List.of("*"), List.of("*"), List.of(), List.of()),
                            new Rule(List.of("*"), List.of(), List.of(), List.of(), List.of("*"))),
                    "");
        }
    },

    ALWAYS_DENY {
        @Override
        public AuthorizerResult authorize(NodeAuthorizer delegate, User user, Action action) {
            return new AuthorizerResult.NoOpinion("Everything is forbidden.", "");
        }

        @Override
        public Rights resolveRules(NodeAuthorizer delegate, User user, String namespace) {
            return new Rights(List.of(), "");
        }
    },

    NODE {
        @Override
        public AuthorizerResult authorize(NodeAuthorizer delegate, User user, Action action) {
            Decision decision = delegate.authorizeNode(user, action);
            return decision == null ? new AuthorizerResult.NoOpinion("", "") : AuthorizerResult.of(decision);
        }

        @Override
        public Rights resolveRules(NodeAuthorizer delegate, User user, String namespace) {
            return user.node().isEmpty()
                    ? new Rights(List.of(), "")
                    : new Rights(List.of(), false, "node authorizer does not support user rule resolution");
        }
    },

    RBAC {
        @Override
        public AuthorizerResult authorize(NodeAuthorizer delegate, User user, Action action) {
            return AuthorizerResult.of(delegate.rbacAuthorizer().decide(user, action));
        }

        @Override
        public Rights resolveRules(NodeAuthorizer delegate, User user, String namespace) {
            return delegate.rbacAuthorizer().rights(user, namespace);
        }
    }
}
