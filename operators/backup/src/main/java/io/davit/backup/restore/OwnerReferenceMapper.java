package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;

/**
 * Maps owner references to the UIDs of the restored owners.
 *
 * <p>A reference to an owner that is not restored is dropped, unless the original owner still exists. Otherwise the
 * garbage collector would delete the dependent.
 */
final class OwnerReferenceMapper {

    private final Map<String, String> restoredUidsByOriginalUid = new ConcurrentHashMap<>();
    private final Set<String> uidsInRun;
    private final BiPredicate<JsonNode, ObjectPath> ownerExists;

    /**
     * @param uidsInRun the UIDs of all objects being restored
     * @param ownerExists tests whether an object's original owner still exists in the cluster
     */
    OwnerReferenceMapper(Set<String> uidsInRun, BiPredicate<JsonNode, ObjectPath> ownerExists) {
        this.uidsInRun = uidsInRun;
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
                        && uidsInRun.contains(owner.path("uid").asText()));
    }

    /** Returns the owner references that can be restored now. */
    ArrayNode restorableReferences(JsonNode owners, ObjectPath dependent) {
        ArrayNode mapped = ObjectJson.newObject().arrayNode();
        for (JsonNode owner : owners) {
            String before = owner.path("uid").asText();
            if (!uidsInRun.contains(before)
                    && !restoredUidsByOriginalUid.containsKey(before)
                    && ownerExists.test(owner, dependent)) {
                restoredUidsByOriginalUid.put(before, before);
            }
            String now = restoredUidsByOriginalUid.get(before);
            if (now != null) {
                mapped.add(((ObjectNode) owner.deepCopy()).put("uid", now));
            }
        }
        return mapped;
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
