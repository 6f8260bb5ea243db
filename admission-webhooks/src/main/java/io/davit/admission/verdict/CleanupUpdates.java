package io.davit.admission.verdict;

import io.davit.model.meta.Meta;
import io.davit.policy.PolicyRequest;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Recognizes the updates with which controllers and the garbage collector complete a deletion.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/">Finalizers</a>
 */
public final class CleanupUpdates {

    private static final Set<String> METADATA_AND_STATUS = Set.of("metadata", "status");

    private CleanupUpdates() {}

    /**
     * Returns whether a request changes only the metadata or status of a terminating object, or only removes finalizers
     * or owner references of any object.
     */
    public static boolean isCleanupUpdate(PolicyRequest request) {
        ObjectNode object = request.object(request.requestVersion());
        ObjectNode old = request.oldObject(request.requestVersion());
        return object != null
                && old != null
                && (Meta.of(old).isTerminating()
                        || onlyRemovesFinalizersOrOwners(object.path("metadata"), old.path("metadata")))
                && containsSpecFieldsOf(object, old)
                && containsSpecFieldsOf(old, object);
    }

    private static boolean onlyRemovesFinalizersOrOwners(JsonNode metadata, JsonNode old) {
        return (metadata.path("finalizers").size() < old.path("finalizers").size()
                        || metadata.path("ownerReferences").size()
                                < old.path("ownerReferences").size())
                && isSubset(metadata.path("finalizers"), old.path("finalizers"))
                && isSubset(metadata.path("ownerReferences"), old.path("ownerReferences"))
                && metadata.path("labels").equals(old.path("labels"))
                && metadata.path("annotations").equals(old.path("annotations"));
    }

    private static boolean isSubset(JsonNode items, JsonNode superset) {
        return items.valueStream().allMatch(item -> superset.valueStream().anyMatch(item::equals));
    }

    private static boolean containsSpecFieldsOf(ObjectNode object, ObjectNode other) {
        return other.propertyStream()
                .allMatch(field -> METADATA_AND_STATUS.contains(field.getKey())
                        || field.getValue().equals(object.get(field.getKey())));
    }
}
