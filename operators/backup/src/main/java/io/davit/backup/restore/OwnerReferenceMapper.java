package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/**
 * Maps owner references to the UIDs of the restored owners.
 *
 * <p>A reference to an owner that is not restored is dropped, unless the original owner still exists. Otherwise the
 * garbage collector would delete the dependent. A copy in another namespace keeps only the owners that are copied with
 * it, so that it outlives the original.
 */
final class OwnerReferenceMapper {

    private final Map<String, String> restoredUidsByOriginalUid = new ConcurrentHashMap<>();
    private final Set<String> survivingOwnerUids = ConcurrentHashMap.newKeySet();
    private final Map<String, ObjectPath> sourcePathsByUid;
    private final UnaryOperator<ObjectPath> targetPath;
    private final BiPredicate<JsonNode, ObjectPath> ownerExists;

    /**
     * @param sourcePathsByUid all objects being restored
     * @param targetPath returns the path that an object is restored to
     * @param ownerExists tests whether an object's original owner still exists in the cluster
     */
    OwnerReferenceMapper(
            Map<String, ObjectPath> sourcePathsByUid,
            UnaryOperator<ObjectPath> targetPath,
            BiPredicate<JsonNode, ObjectPath> ownerExists) {
        this.sourcePathsByUid = sourcePathsByUid;
        this.targetPath = targetPath;
        this.ownerExists = ownerExists;
    }

    /**
     * @param restoredUid the UID of the restored object
     */
    void mapUid(String originalUid, String restoredUid) {
        restoredUidsByOriginalUid.put(originalUid, restoredUid);
    }

    /** Returns whether one of the owners is a built-in workload that is also being restored. */
    boolean hasRestoredWorkloadOwner(JsonNode owners) {
        return owners.valueStream()
                .anyMatch(owner -> owner.path("apiVersion").asText().equals("apps/v1")
                        && sourcePathsByUid.containsKey(owner.path("uid").asText()));
    }

    /**
     * Returns the owner references that can be restored now.
     *
     * @param dependent the object's path in the run
     */
    ArrayNode restorableReferences(JsonNode owners, ObjectPath dependent) {
        ArrayNode mapped = ObjectJson.newObject().arrayNode();
        for (JsonNode owner : owners) {
            restorableReference(owner.deepCopy(), dependent).ifPresent(mapped::add);
        }
        return mapped;
    }

    private Optional<ObjectNode> restorableReference(ObjectNode reference, ObjectPath dependent) {
        String uid = reference.path("uid").asText();
        ObjectPath owner = sourcePathsByUid.get(uid);
        if (owner != null && isCopied(owner) == isCopied(dependent)) {
            // The copy of a Namespace has another name.
            reference.put("name", targetPath.apply(owner).name());
            return Optional.ofNullable(restoredUidsByOriginalUid.get(uid)).map(now -> reference.put("uid", now));
        }
        if (isCopied(dependent)) {
            return Optional.empty();
        }
        if (survivingOwnerUids.contains(uid) || ownerExists.test(reference, dependent)) {
            survivingOwnerUids.add(uid);
            return Optional.of(reference);
        }
        return Optional.empty();
    }

    private boolean isCopied(ObjectPath source) {
        return !targetPath.apply(source).equals(source);
    }

    /** Merges the restored owner references into the existing ones. */
    static ArrayNode merge(JsonNode existing, ArrayNode restored) {
        ArrayNode all = ObjectJson.newObject().arrayNode();
        Set<String> uids = new HashSet<>();
        existing.forEach(owner -> {
            all.add(owner);
            uids.add(owner.path("uid").asText());
        });
        restored.forEach(owner -> {
            if (!uids.contains(owner.path("uid").asText())) {
                all.add(owner);
            }
        });
        return all;
    }

    /** Replaces owner UIDs in a string. Managed fields contain them in their keys. */
    String replaceUids(String json, JsonNode owners) {
        String mapped = json;
        for (JsonNode owner : owners) {
            String before = owner.path("uid").asText();
            mapped = mapped.replace(before, restoredUidsByOriginalUid.getOrDefault(before, before));
        }
        return mapped;
    }
}
