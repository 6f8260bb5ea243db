package io.davit.registry.admission.quota;

import io.davit.quota.Quota;
import io.davit.quota.QuotaEvaluator;
import io.davit.quota.ResourceList;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Rejects the use of limited resources that no quota covers. */
final class QuotaCoverageCheck {

    private final List<LimitedResource> limitedResources;

    QuotaCoverageCheck(List<LimitedResource> limitedResources) {
        this.limitedResources = List.copyOf(limitedResources);
    }

    /** Returns whether no resource requires a quota. */
    boolean isEmpty() {
        return limitedResources.isEmpty();
    }

    /**
     * @param quotas all quotas in the namespace
     */
    void requireCoverage(Attributes attributes, QuotaEvaluator quotaEvaluator, ObjectNode object, List<Quota> quotas) {
        if (limitedResources.isEmpty() || isUpdateWithoutIncrease(attributes, quotaEvaluator, object)) {
            return;
        }
        Set<String> uncovered = requiredResources(attributes, quotaEvaluator.usage(object));
        quotas.stream()
                .filter(quota -> quota.appliesTo(quotaEvaluator, object))
                .forEach(quota -> uncovered.removeAll(quota.matchingResources(quotaEvaluator)));
        if (!uncovered.isEmpty()) {
            throw attributes.forbidden("insufficient quota to consume: " + String.join(",", uncovered));
        }
        Set<String> covered = quotas.stream()
                .flatMap(quota -> quota.scopes().stream())
                .filter(scope -> quotaEvaluator.matchesScope(scope, object))
                .map(scope -> scope.path("scopeName").asString(""))
                .collect(Collectors.toSet());
        List<JsonNode> scopes = limitedResources.stream()
                .flatMap(each -> each.scopes().stream())
                .filter(scope -> quotaEvaluator.matchesScope(scope, object))
                .filter(scope -> !covered.contains(scope.path("scopeName").asString("")))
                .toList();
        if (!scopes.isEmpty()) {
            throw attributes.forbidden("insufficient quota to match these scopes: "
                    + scopes.stream().map(QuotaCoverageCheck::formatScope).collect(Collectors.joining(" ", "[", "]")));
        }
    }

    private static boolean isUpdateWithoutIncrease(
            Attributes attributes, QuotaEvaluator quotaEvaluator, ObjectNode object) {
        ObjectNode old = attributes.old();
        return attributes.operation() == Operation.UPDATE
                && old != null
                && quotaEvaluator
                        .usage(object)
                        .positiveDeltaFrom(quotaEvaluator.usage(old))
                        .withoutZeros()
                        .isEmpty();
    }

    private Set<String> requiredResources(Attributes attributes, ResourceList usage) {
        Set<String> required = new TreeSet<>();
        for (LimitedResource each : limitedResources) {
            if (each.resource().equals(attributes.target().groupResource())) {
                usage.withoutZeros().names().stream()
                        .filter(name -> each.contains().stream().anyMatch(name::contains))
                        .forEach(required::add);
            }
        }
        return required;
    }

    private static String formatScope(JsonNode scope) {
        String values = scope.path("values")
                .valueStream()
                .map(value -> value.asString(""))
                .collect(Collectors.joining(" ", "[", "]"));
        return "{" + scope.path("scopeName").asString("") + " "
                + scope.path("operator").asString("") + " " + values + "}";
    }
}
