package io.davit.repository.restic.format;

import io.davit.model.json.Json;
import io.davit.repository.chunk.ContentHash;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.node.ObjectNode;

/** A file in {@code snapshots/}, which names the root tree of a backup. */
public final class SnapshotFile {

    private SnapshotFile() {}

    public static byte[] encode(ResticKey key, ContentHash tree, Instant time, String host, List<String> tags) {
        ObjectNode json = Json.object()
                .put("time", time.toString())
                .put("tree", tree.toString())
                .put("hostname", host);
        json.putArray("paths").add("/" + TreeWalker.ROOT_DIRECTORY_NAME);
        tags.forEach(json.putArray("tags")::add);
        return key.encrypt(Json.bytes(json));
    }

    public static ContentHash readTree(ResticKey key, byte[] file) {
        try (JsonParser json = JsonFiles.open(key, file)) {
            return ContentHash.parse(JsonFiles.seekToProperty(json, "tree").getString());
        } catch (IOException | JacksonException | IllegalArgumentException e) {
            throw new FormatException("it is not a snapshot", e);
        }
    }
}
