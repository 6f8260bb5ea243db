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
final class CoveringQuotas {

    private final List<LimitedResource> limited;

    CoveringQuotas(List<LimitedResource> limited) {
        this.limited = List.copyOf(limited);
    }

    /** Returns whether no resource requires a quota. */
    boolean isEmpty() {
        return limited.isEmpty();
    }

    /**
     * @param quotas all quotas in the namespace
     */
    void require(Attributes attributes, QuotaEvaluator quotaEvaluator, ObjectNode object, List<Quota> quotas) {
        if (limited.isEmpty() || usesNoMore(attributes, quotaEvaluator, object)) {
            return;
        }
        Set<String> uncovered = needed(attributes, quotaEvaluator.usage(object));
        quotas.stream()
                .filter(quota -> quota.concerns(quotaEvaluator, object))
                .forEach(quota -> uncovered.removeAll(quota.counted(quotaEvaluator)));
        if (!uncovered.isEmpty()) {
            throw attributes.forbidden("insufficient quota to consume: " + String.join(",", uncovered));
        }
        Set<String> covered = quotas.stream()
                .flatMap(quota -> quota.scopes().stream())
                .filter(scope -> quotaEvaluator.inScope(scope, object))
                .map(scope -> scope.path("scopeName").asString(""))
                .collect(Collectors.toSet());
        List<JsonNode> scopes = limited.stream()
                .flatMap(each -> each.scopes().stream())
                .filter(scope -> quotaEvaluator.inScope(scope, object))
                .filter(scope -> !covered.contains(scope.path("scopeName").asString("")))
                .toList();
        if (!scopes.isEmpty()) {
            throw attributes.forbidden("insufficient quota to match these scopes: "
                    + scopes.stream().map(CoveringQuotas::shown).collect(Collectors.joining(" ", "[", "]")));
        }
    }

    private static boolean usesNoMore(Attributes attributes, QuotaEvaluator quotaEvaluator, ObjectNode object) {
        ObjectNode old = attributes.old();
        return attributes.operation() == Operation.UPDATE
                && old != null
                && quotaEvaluator
                        .usage(object)
                        .growthFrom(quotaEvaluator.usage(old))
                        .withoutZeros()
                        .isEmpty();
    }

    private Set<String> needed(Attributes attributes, ResourceList usage) {
        Set<String> needed = new TreeSet<>();
        for (LimitedResource each : limited) {
            if (each.resource().equals(attributes.target().groupResource())) {
                usage.withoutZeros().names().stream()
                        .filter(name -> each.contains().stream().anyMatch(name::contains))
                        .forEach(needed::add);
            }
        }
        return needed;
    }

    private static String shown(JsonNode scope) {
        String values = scope.path("values")
                .valueStream()
                .map(value -> value.asString(""))
                .collect(Collectors.joining(" ", "[", "]"));
        return "{" + scope.path("scopeName").asString("") + " "
                + scope.path("operator").asString("") + " " + values + "}";
    }
}
