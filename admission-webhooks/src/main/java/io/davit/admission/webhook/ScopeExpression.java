package io.davit.admission.webhook;

import static io.davit.admission.webhook.CelExpressions.FALSE;
import static io.davit.admission.webhook.CelExpressions.TRUE;
import static io.davit.admission.webhook.CelExpressions.and;
import static io.davit.admission.webhook.CelExpressions.in;
import static io.davit.admission.webhook.CelExpressions.not;
import static io.davit.admission.webhook.CelExpressions.or;

import io.davit.admission.verdict.PolicyScope;
import io.davit.admission.verdict.Selectors;
import io.davit.model.json.Json;
import io.davit.model.selector.Requirement;
import io.davit.policy.MatchConstraints;
import io.davit.policy.ResourceRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Translates the scope of a policy into a webhook's match condition, which is true for at least the requests that the
 * policy matches. It ignores the labels of the request's namespace, which a match condition cannot read.
 *
 * @param converted whether the request is for another version or group than the policy names
 */
record ScopeExpression(PolicyScope scope, DetailLevel detail, boolean converted) {

    static final String NAMESPACE_EXPR = "request.?namespace.orValue('')";

    private static final String WILDCARD = "*";
    private static final String RESOURCE_EXPR = "request.resource.resource";
    private static final String SUBRESOURCE_EXPR = "request.?subResource.orValue('')";
    private static final String IS_NAMESPACE_EXPR =
            and("request.resource.group == ''", RESOURCE_EXPR + " == 'namespaces'");

    static final String IS_CLUSTER_SCOPED_EXPR = or(NAMESPACE_EXPR + " == ''", IS_NAMESPACE_EXPR);

    /** How much of the scope to translate. Each level includes the previous one. */
    enum DetailLevel {
        /** Only what no mutation can change. */
        REQUEST,
        OBJECT_LABELS,
        CONDITIONS
    }

    String toCel() {
        String direct = and(
                constraintsExpr(scope.policyConstraints()),
                constraintsExpr(scope.bindingConstraints()),
                detail == DetailLevel.CONDITIONS && !converted ? WebhookSafeConditions.toExpression(scope) : TRUE);
        String name =
                and(scope.namespaceNameRequirements().stream().map(each -> requirementExpr(NAMESPACE_EXPR, each)));
        return and(or(NAMESPACE_EXPR + " == ''", name), or(direct, templatesExpr()));
    }

    /** Returns the condition for cluster-scoped requests alone. A namespace selector applies only to a Namespace among them. */
    String toClusterScopedCel() {
        String labels = detail == DetailLevel.REQUEST
                ? TRUE
                : selectorExpr(
                        "(object != null && " + SUBRESOURCE_EXPR + " == '' ? object : oldObject)",
                        scope.namespaceLabelRequirements());
        return and(IS_CLUSTER_SCOPED_EXPR, toCel(), or(not(IS_NAMESPACE_EXPR), labels));
    }

    private String constraintsExpr(MatchConstraints constraints) {
        List<Requirement> labels = constraints.objectSelector().requirements();
        return and(
                constraints.rules().isEmpty()
                        ? TRUE
                        : or(constraints.rules().stream().map(this::ruleExpr)),
                converted ? TRUE : not(or(constraints.excludeRules().stream().map(this::ruleExpr))),
                detail == DetailLevel.REQUEST || labels.isEmpty()
                        ? TRUE
                        : or(Stream.of("object", "oldObject")
                                .map(each -> and(each + " != null", selectorExpr(each, labels)))));
    }

    /** Workloads have only one version, so they are never converted. */
    private String templatesExpr() {
        Map<String, List<String>> byPath = new TreeMap<>();
        scope.templates()
                .forEach(each -> byPath.computeIfAbsent(each.path().replace("/", ".?"), any -> new ArrayList<>())
                        .add(each.rule().groups().getFirst() + "/"
                                + each.rule().resources().getFirst()));
        return converted
                ? FALSE
                : and(
                        SUBRESOURCE_EXPR + " == ''",
                        "object != null",
                        or(byPath.entrySet().stream()
                                .map(each -> and(
                                        in("request.resource.group + '/' + " + RESOURCE_EXPR, each.getValue()),
                                        selectsTemplateExpr(each.getKey())))));
    }

    private String selectsTemplateExpr(String path) {
        return detail == DetailLevel.REQUEST
                ? TRUE
                : and(
                        or("oldObject == null", "object" + path + " != oldObject" + path),
                        selectorExpr(
                                "object" + path,
                                scope.policyConstraints().objectSelector().requirements()),
                        selectorExpr(
                                "object" + path,
                                scope.bindingConstraints().objectSelector().requirements()));
    }

    private String ruleExpr(ResourceRule rule) {
        return and(
                resourcesExpr(rule.resources()),
                matchesAnyExpr("request.operation", rule.operations()),
                converted ? TRUE : matchesAnyExpr("request.resource.group", rule.groups()),
                converted ? TRUE : matchesAnyExpr("request.resource.version", rule.versions()),
                rule.resourceNames().isEmpty() ? TRUE : in("request.?name.orValue('')", rule.resourceNames()),
                switch (rule.scope()) {
                    case "Cluster" -> IS_CLUSTER_SCOPED_EXPR;
                    case "Namespaced" -> not(IS_CLUSTER_SCOPED_EXPR);
                    default -> TRUE;
                });
    }

    private static String resourcesExpr(List<String> resources) {
        Map<String, List<String>> bySubresource = new TreeMap<>();
        for (String each : resources) {
            String[] parts = each.split("/", 2);
            bySubresource
                    .computeIfAbsent(parts.length > 1 ? parts[1] : "", any -> new ArrayList<>())
                    .add(parts[0]);
        }
        return or(bySubresource.entrySet().stream()
                .map(each -> and(
                        matchesAnyExpr(RESOURCE_EXPR, each.getValue()),
                        matchesAnyExpr(SUBRESOURCE_EXPR, List.of(each.getKey())))));
    }

    private static String matchesAnyExpr(String operand, List<String> values) {
        return values.contains(WILDCARD) ? TRUE : in(operand, values);
    }

    private static String selectorExpr(String object, List<Requirement> requirements) {
        return and(requirements.stream()
                .map(each -> requirementExpr(
                        "%s.?metadata.?labels[?%s].orValue('%s')"
                                .formatted(object, Json.quote(each.key()), Selectors.SENTINEL_LABEL_VALUE),
                        each)));
    }

    private static String requirementExpr(String label, Requirement requirement) {
        String positive = requirement.values().isEmpty()
                ? label + " != '" + Selectors.SENTINEL_LABEL_VALUE + "'"
                : in(label, requirement.values());
        return Selectors.isNegative(requirement) ? not(positive) : positive;
    }
}
