package io.davit.rbac.usage;

import io.davit.rbac.Action;
import io.davit.rbac.Rule;
import java.util.List;

/**
 * The permissions that the default roles grant to every service account: API discovery and self-reviews.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/#discovery-roles">API discovery roles</a>
 */
public final class EverybodysRights {

    private static final List<Rule> RULES = List.of(
            new Rule(
                    List.of("create"),
                    List.of("authorization.k8s.io"),
                    List.of("selfsubjectaccessreviews", "selfsubjectrulesreviews"),
                    List.of(),
                    List.of()),
            new Rule(
                    List.of("create"),
                    List.of("authentication.k8s.io"),
                    List.of("selfsubjectreviews"),
                    List.of(),
                    List.of()),
            new Rule(
                    List.of("get"),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(
                            "/api",
                            "/api/*",
                            "/apis",
                            "/apis/*",
                            "/healthz",
                            "/livez",
                            "/openapi",
                            "/openapi/*",
                            "/readyz",
                            "/version",
                            "/version/",
                            "/.well-known/openid-configuration",
                            "/.well-known/openid-configuration/",
                            "/openid/v1/jwks",
                            "/openid/v1/jwks/")));

    private EverybodysRights() {}

    public static boolean allow(Action action) {
        Rule desired = Rule.allowing(action);
        return RULES.stream().anyMatch(rule -> rule.covers(desired));
    }
}
