package io.davit.quota;

import io.davit.model.GroupResource;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Computes the quota usage of objects of one kind, like a Kubernetes quota evaluator. */
public interface QuotaEvaluator {

    /** Returns the meter for a resource, which by default counts objects. */
    static QuotaEvaluator forResource(GroupResource resource) {
        QuotaEvaluator special = QuotaEvaluators.BY_RESOURCE.get(resource);
        return special == null ? new ObjectCountEvaluator(resource) : special;
    }

    /** Returns the name of a resource's object count quota: {@code count/<plural>.<group>}. */
    static String objectCountResourceName(GroupResource resource) {
        return "count/"
                + (resource.group().isEmpty() ? resource.resource() : resource.resource() + "." + resource.group());
    }

    /** Returns whether objects of this kind consume the quota resource. */
    boolean matchesResource(String resource);

    /** Returns whether an object matches a scope requirement with scopeName, operator and values. */
    default boolean matchesScope(JsonNode scope, ObjectNode object) {
        return false;
    }

    /**
     * Returns the requests and limits that a quota requires but the object omits, such as {@code cpu for: a,b; memory
     * for: a}, or an empty string.
     */
    default String describeMissingResources(Set<String> quotaResources, ObjectNode object) {
        return "";
    }

    /** Returns an object's usage. */
    ResourceList usage(ObjectNode object);

    /** Returns whether all objects have the same usage, so that their metadata is enough to count them. */
    default boolean countsObjectsOnly() {
        return false;
    }
}
