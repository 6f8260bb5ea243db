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
 * The limits and the usage of a ResourceQuota.
 *
 * @param hard what it limits
 * @param used how much of it is used
 * @param scopes what an object must be for the quota to count it, as requirements of a scope selector
 */
public record Quota(String name, Amounts hard, Amounts used, List<JsonNode> scopes) {

    /** The quota as its status has it, which is what admission goes by. */
    public static Quota of(ObjectNode quota) {
        JsonNode status = quota.path("status");
        return read(quota, status.path("hard"), Amounts.of(status.path("used")));
    }

    /** The quota as its spec wants it, with nothing used yet. */
    public static Quota wanted(ObjectNode quota) {
        return read(quota, quota.path("spec").path("hard"), Amounts.none());
    }

    private static Quota read(ObjectNode quota, JsonNode hard, Amounts used) {
        JsonNode spec = quota.path("spec");
        List<JsonNode> scopes = new ArrayList<>();
        spec.path("scopes")
                .forEach(scope -> scopes.add(
                        Json.object().put("scopeName", scope.asString("")).put("operator", "Exists")));
        spec.path("scopeSelector").path("matchExpressions").forEach(scopes::add);
        return new Quota(Meta.of(quota).name(), Amounts.of(hard), used, scopes);
    }

    /** Whether it counts anything of this object. */
    public boolean concerns(Meter meter, ObjectNode object) {
        return !counted(meter).isEmpty() && scopes.stream().allMatch(scope -> meter.inScope(scope, object));
    }

    /** The limited resources that objects of a kind use. */
    public Set<String> counted(Meter meter) {
        return hard.names().stream().filter(meter::counts).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The resources of which there would be too much. */
    public Set<String> exceededBy(Amounts delta) {
        Amounts after = used.plus(delta);
        return delta.names().stream()
                .filter(resource -> after.of(resource).compareTo(hard.of(resource)) > 0)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
