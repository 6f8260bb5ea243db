package io.davit.registry.admission.quota;

import io.davit.model.GroupResource;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * What nobody may use unless a quota of the namespace covers it.
 *
 * @param resource whose objects use it
 * @param contains parts of the names under which quotas limit it, such as {@code .storageclass.storage.k8s.io/}
 * @param scopes requirements with scopeName, operator and values; objects that fit one need a quota with such a scope
 * @see <a href="https://kubernetes.io/docs/concepts/policy/resource-quotas/#limit-priority-class-consumption-by-default">Limit Priority Class
 *     consumption by default</a>
 */
public record LimitedResource(GroupResource resource, List<String> contains, List<JsonNode> scopes) {

    public LimitedResource {
        contains = List.copyOf(contains);
        scopes = List.copyOf(scopes);
    }
}
