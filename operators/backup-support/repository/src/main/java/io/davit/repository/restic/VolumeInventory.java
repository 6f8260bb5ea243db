package io.davit.repository.restic;

import io.davit.model.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The packs, index files and snapshot file that one backup of a volume needs. The index files list exactly these packs,
 * so the repository stays valid for restic whichever runs are deleted.
 *
 * @param fileSizes their sizes by name
 * @param addedFiles those that have not been read back yet
 */
record VolumeInventory(Map<String, Long> fileSizes, Set<String> addedFiles) {

    static final VolumeInventory EMPTY = new VolumeInventory(Map.of(), Set.of());

    static VolumeInventory fromJson(JsonNode json) {
        Map<String, Long> files = new TreeMap<>();
        for (String group : List.of("added", "reused")) {
            json.path(group).forEachEntry((name, size) -> files.put(name, size.asLong()));
        }
        return new VolumeInventory(files, Set.copyOf(json.path("added").propertyNames()));
    }

    ObjectNode toJson() {
        ObjectNode json = Json.object();
        fileSizes.forEach((name, size) -> json.withObjectProperty(addedFiles.contains(name) ? "added" : "reused")
                .put(name, size));
        return json;
    }
}
