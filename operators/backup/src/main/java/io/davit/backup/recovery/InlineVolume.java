package io.davit.backup.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Lasting storage that a pod names directly, without a PVC. No run has its files, and a restored pod mounts the same
 * storage as the original if it can reach it.
 *
 * @param source such as {@code nfs files.example.com:/photos}
 * @see <a href="https://kubernetes.io/docs/concepts/storage/volumes/#volume-types">Types of volumes</a>
 */
record InlineVolume(String source, boolean writable) {

    private static final List<String> TYPES = List.of(
            "nfs",
            "hostPath",
            "iscsi",
            "fc",
            "cephfs",
            "rbd",
            "glusterfs",
            "cinder",
            "azureFile",
            "azureDisk",
            "awsElasticBlockStore",
            "gcePersistentDisk",
            "vsphereVolume",
            "portworxVolume");

    /** Returns those of a pod, or of the pod templates at any depth of an object's spec. */
    static List<InlineVolume> of(JsonNode object) {
        List<InlineVolume> found = new ArrayList<>();
        for (JsonNode podSpec : object.path("spec").findParents("volumes")) {
            for (JsonNode volume : podSpec.path("volumes")) {
                TYPES.stream()
                        .filter(volume::has)
                        .forEach(type -> found.add(new InlineVolume(
                                describe(type, volume),
                                !volume.path(type).path("readOnly").asBoolean()
                                        && !isMountedReadOnly(podSpec, volume))));
            }
        }
        return found;
    }

    private static String describe(String type, JsonNode volume) {
        JsonNode source = volume.path(type);
        return type + " " + (source.has("server") ? source.path("server").asText() + ":" : "")
                + source.path("path").asText(volume.path("name").asText());
    }

    /** A custom resource may leave the mounts to its operator. */
    private static boolean isMountedReadOnly(JsonNode podSpec, JsonNode volume) {
        List<JsonNode> mounts = podSpec.findValues("volumeMounts").stream()
                .flatMap(JsonNode::valueStream)
                .filter(mount -> mount.path("name").equals(volume.path("name")))
                .toList();
        return !mounts.isEmpty()
                && mounts.stream().allMatch(mount -> mount.path("readOnly").asBoolean());
    }
}
