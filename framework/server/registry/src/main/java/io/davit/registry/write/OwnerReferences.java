package io.davit.registry.write;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Removes duplicate owner references at the start of a write. */
final class OwnerReferences {

    private OwnerReferences() {}

    /**
     * Removes duplicates in place, and sends a warning with their UIDs.
     *
     * @param sentByClient whether the client sent the duplicates, rather than a patch producing them
     */
    static void dropDuplicates(ObjectNode object, boolean sentByClient, Consumer<String> warn) {
        if (!(object.path("metadata").path("ownerReferences") instanceof ArrayNode owners)) {
            return;
        }
        Set<JsonNode> seen = new HashSet<>();
        Set<String> duplicateUids = new LinkedHashSet<>();
        List<JsonNode> unique = new ArrayList<>();
        for (JsonNode owner : owners) {
            if (seen.add(owner)) {
                unique.add(owner);
            } else {
                duplicateUids.add(owner.path("uid").asString(""));
            }
        }
        if (!duplicateUids.isEmpty()) {
            owners.removeAll();
            owners.addAll(unique);
            warn.accept(".metadata.ownerReferences contains duplicate entries"
                    + (sentByClient ? "" : " after mutating admission happens")
                    + "; API server dedups owner references in 1.20+,"
                    + " and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: "
                    + String.join(", ", duplicateUids));
        }
    }
}
