package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import io.davit.locations.BackupException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Base64;
import java.util.Iterator;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Moves Helm's record of a release to another namespace. Helm upgrades and deletes the objects that the record lists, wherever the record is stored.
 *
 * @see <a href="https://helm.sh/docs/topics/advanced/#storage-backends">Storage backends</a>
 */
final class HelmRelease {

    private static final String RELEASE_KEY = "release";
    private static final String MANIFEST_FIELD = "manifest";
    private static final int MAX_RELEASE_BYTES = 16 << 20;

    private HelmRelease() {}

    static boolean isReleaseRecord(String resource, JsonNode object) {
        return (resource.equals("secrets") || resource.equals("configmaps"))
                && object.at("/metadata/name").asText().startsWith("sh.helm.release.v1.")
                && object.path("data").has(RELEASE_KEY);
    }

    /**
     * Rewrites a release record. Handles one at a time, because a decoded record is much larger than its object.
     *
     * @throws BackupException if the record cannot be decoded
     */
    static synchronized void mapNamespace(
            String resource, ObjectNode object, NamespaceMapping mapping, HelmManifest manifest) {
        ObjectNode data = object.withObject("/data");
        boolean secret = resource.equals("secrets");
        try {
            byte[] stored = Base64.getDecoder().decode(data.path(RELEASE_KEY).asText());
            ObjectNode release = decompress(secret ? Base64.getDecoder().decode(stored) : stored);
            release.put(
                    "namespace",
                    mapping.targetNamespace(release.path("namespace").asText()));
            release.put(
                    MANIFEST_FIELD,
                    manifest.mapManifest(release.path(MANIFEST_FIELD).asText()));
            if (release.path("hooks") instanceof ArrayNode hooks) {
                mapHookNamespaces(hooks, manifest);
            }
            byte[] moved = compress(release);
            data.put(
                    RELEASE_KEY,
                    Base64.getEncoder()
                            .encodeToString(secret ? Base64.getEncoder().encode(moved) : moved));
        } catch (IOException | IllegalArgumentException e) {
            throw new BackupException(
                    "Unreadable", "its Helm release cannot be mapped to another namespace: " + e.getMessage(), e);
        }
    }

    private static void mapHookNamespaces(ArrayNode hooks, HelmManifest manifest) {
        for (Iterator<JsonNode> each = hooks.iterator(); each.hasNext(); ) {
            if (each.next() instanceof ObjectNode hook) {
                String mapped = manifest.mapManifest(hook.path(MANIFEST_FIELD).asText());
                hook.put(MANIFEST_FIELD, mapped);
                if (mapped.isBlank()) {
                    each.remove();
                }
            }
        }
    }

    private static ObjectNode decompress(byte[] gzip) throws IOException {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
            byte[] json = in.readNBytes(MAX_RELEASE_BYTES);
            if (in.read() >= 0) {
                throw new IOException("it is larger than %d MiB".formatted(MAX_RELEASE_BYTES >> 20));
            }
            return ObjectJson.read("its Helm release", json);
        }
    }

    private static byte[] compress(ObjectNode release) throws IOException {
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(gzip)) {
            out.write(ObjectJson.write(release));
        }
        return gzip.toByteArray();
    }
}
