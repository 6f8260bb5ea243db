package io.davit.quota;

import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The limits and usage of a ResourceQuota.
 *
 * @param hard the limits
 * @param used the current usage
 * @param scopes the scope selector requirements that an object must match
 */
public record Quota(String name, ResourceList hard, ResourceList used, List<JsonNode> scopes) {

    /** Reads the quota from its status, which admission enforces. */
    public static Quota fromStatus(ObjectNode quota) {
        JsonNode status = quota.path("status");
        return parse(quota, status.path("hard"), ResourceList.of(status.path("used")));
    }

    /** Reads the quota from its spec, with zero usage. */
    public static Quota fromSpec(ObjectNode quota) {
        return parse(quota, quota.path("spec").path("hard"), ResourceList.empty());
    }

    private static Quota parse(ObjectNode quota, JsonNode hard, ResourceList used) {
        JsonNode spec = quota.path("spec");
        List<JsonNode> scopes = new ArrayList<>();
        spec.path("scopes")
                .forEach(scope -> scopes.add(
                        Json.object().put("scopeName", scope.asString("")).put("operator", "Exists")));
        spec.path("scopeSelector").path("matchExpressions").forEach(scopes::add);
        return new Quota(Meta.of(quota).name(), ResourceList.of(hard), used, scopes);
    }

    /** Returns whether the quota applies to this object. */
    public boolean appliesTo(QuotaEvaluator quotaEvaluator, ObjectNode object) {
        return !matchingResources(quotaEvaluator).isEmpty()
                && scopes.stream().allMatch(scope -> quotaEvaluator.matchesScope(scope, object));
    }

    /** Returns the limited resources that objects of a kind consume. */
    public Set<String> matchingResources(QuotaEvaluator quotaEvaluator) {
        return hard.names().stream()
                .filter(quotaEvaluator::matchesResource)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the resources whose limits the additional usage would exceed. */
    public Set<String> resourcesExceededBy(ResourceList delta) {
        ResourceList after = used.plus(delta);
        return delta.names().stream()
                .filter(resource -> after.get(resource).compareTo(hard.get(resource)) > 0)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
