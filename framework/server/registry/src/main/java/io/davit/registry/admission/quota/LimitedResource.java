package io.davit.registry.admission.quota;

import io.davit.model.GroupResource;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A resource that may only be consumed if a quota in the namespace covers it.
 *
 * @param resource the API resource whose objects consume it
 * @param contains substrings of the quota resource names, such as {@code .storageclass.storage.k8s.io/}
 * @param scopes scope requirements (scopeName, operator and values); matching objects need a quota with that scope
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/policy/resource-quotas/#limit-priority-class-consumption-by-default">Limit
 *     Priority Class consumption by default</a>
 */
public record LimitedResource(GroupResource resource, List<String> contains, List<JsonNode> scopes) {

    public LimitedResource {
        contains = List.copyOf(contains);
        scopes = List.copyOf(scopes);
    }
}
