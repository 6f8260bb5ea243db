package io.davit.test;

import io.davit.model.json.Json;
import io.davit.rbac.Action;
import io.davit.rbac.Rights;
import io.davit.rbac.Rule;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * An authorized write of a role or binding that got a 403. The response's reason is the same for a privilege
 * escalation, a terminating namespace and an exceeded quota, so the permissions must tell them apart.
 */
record RejectedRbacWrite(Action.OnResource action, JsonNode body) {

    private static final String RBAC_GROUP = "rbac.authorization.k8s.io";
    private static final Set<String> WRITE_VERBS = Set.of("create", "update", "patch");

    static boolean isRbacWrite(Action.OnResource action) {
        return action.group().equals(RBAC_GROUP) && WRITE_VERBS.contains(action.verb());
    }

    /** Returns {@code bind} or {@code escalate}, if the writer holds neither that nor the role's permissions. */
    Optional<Action.OnResource> findMissingPermission(Rights held, KubernetesClient adminClient) {
        boolean isBinding = action.resource().endsWith("bindings");
        Action.OnResource required = isBinding ? bindAction() : action.withVerb("escalate");
        boolean allowed = held.include(Rule.allowing(required))
                || (isBinding ? coversBoundRole(held, required, adminClient) : coversWrittenRole(held));
        return allowed ? Optional.empty() : Optional.of(required);
    }

    private Action.OnResource bindAction() {
        JsonNode role = body.path("roleRef");
        return new Action.OnResource(
                "bind",
                RBAC_GROUP,
                role.path("kind").asString("").equals("Role") ? "roles" : "clusterroles",
                "",
                action.namespace(),
                role.path("name").asString(""));
    }

    /** A patch may omit the rules, which are then unknown. */
    private boolean coversWrittenRole(Rights held) {
        return body.has("rules") && !body.has("aggregationRule") && covers(held, body);
    }

    /** A patch may omit the role's name. A missing role causes a 404, so it does not explain a 403. */
    private static boolean coversBoundRole(Rights held, Action.OnResource bind, KubernetesClient client) {
        if (bind.name().isEmpty()) {
            return false;
        }
        Object role = bind.resource().equals("roles")
                ? client.rbac()
                        .roles()
                        .inNamespace(bind.namespace())
                        .withName(bind.name())
                        .get()
                : client.rbac().clusterRoles().withName(bind.name()).get();
        return role == null
                || covers(held, Json.parse(client.getKubernetesSerialization().asJson(role)));
    }

    private static boolean covers(Rights held, JsonNode role) {
        return Rule.all(role.path("rules")).stream().allMatch(held::include);
    }
}
