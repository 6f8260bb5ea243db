package io.davit.generator.rbac;

import io.davit.operator.RbacRule;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Warns about privilege escalation: an operator that grants permissions must hold them, or be allowed to escalate or
 * bind.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping">Privilege
 *     escalation prevention</a>
 */
final class EscalationWarnings {

    private static final String RBAC_GROUP = "rbac.authorization.k8s.io";
    private static final Map<String, String> ESCALATION_VERB_BY_RESOURCE = Map.of(
            "rolebindings", "bind",
            "clusterrolebindings", "bind",
            "roles", "escalate",
            "clusterroles", "escalate");

    private EscalationWarnings() {}

    static void warn(OperatorPlan plan, Consumer<String> warnings) {
        plan.steps(Role.DESIRED)
                .forEach(step -> step.kinds().stream()
                        .filter(EscalationWarnings::grantsPermissions)
                        .forEach(kind -> warn(plan, step, HasMetadata.getPlural(kind), warnings)));
    }

    static boolean grantsPermissions(Class<?> kind) {
        return HasMetadata.getGroup(kind).equals(RBAC_GROUP);
    }

    private static void warn(OperatorPlan plan, Step step, String resource, Consumer<String> warnings) {
        String verb = ESCALATION_VERB_BY_RESOURCE.getOrDefault(resource, "bind");
        boolean isDeclared = Arrays.stream(plan.type().getAnnotationsByType(RbacRule.class))
                .flatMap(rule -> Arrays.stream(rule.verbs()))
                .anyMatch(each -> each.equals(verb) || each.equals("*"));
        if (!isDeclared) {
            warnings.accept("""
                    %s.%s grants permissions, which the API server denies unless the operator holds them; add \
                    @RbacRule(apiGroups = "%s", resources = "%s", resourceNames = …, verbs = "%s")""".formatted(
                            plan.type().getSimpleName(),
                            step.name(),
                            RBAC_GROUP,
                            verb.equals("bind") ? "clusterroles" : resource,
                            verb));
        }
    }
}
