package io.davit.repository.restic;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A run's reference to the restic snapshot of one volume.
 *
 * @param name {@code NAMESPACE/PVC}
 * @param repository the folder of its restic repository in the location
 * @param inventory the file in that folder that lists all files that the snapshot needs
 * @param bytes the total size of the volume's files
 */
public record StoredVolume(String name, String repository, String snapshot, String tree, String inventory, long bytes) {

    private static final String METADATA_KEY = "restic";

    /** Returns the volumes in a run's metadata. */
    public static List<StoredVolume> fromMetadata(JsonNode metadata) {
        return metadata.path(METADATA_KEY)
                .valueStream()
                .map(each -> new StoredVolume(
                        each.path("name").asString(),
                        each.path("repository").asString(),
                        each.path("snapshot").asString(),
                        each.path("tree").asString(),
                        each.path("inventory").asString(),
                        each.path("bytes").asLong()))
                .toList();
    }

    /** Returns the marker that the added files have been read back. An earlier release verifies a run without reading them. */
    String verifiedMarker() {
        return inventory.replace(ResticRepository.INVENTORY_PREFIX, ResticRepository.VERIFIED_MARKER_PREFIX);
    }

    public void writeTo(ObjectNode metadata) {
        metadata.withArrayProperty(METADATA_KEY)
                .addObject()
                .put("name", name)
                .put("repository", repository)
                .put("snapshot", snapshot)
                .put("tree", tree)
                .put("inventory", inventory)
                .put("bytes", bytes);
    }
}
