package io.davit.standalone.release;

import io.davit.model.json.Json;
import java.util.List;
import java.util.UUID;
import tools.jackson.databind.node.ObjectNode;

/**
 * A build of the application, as far as it concerns the store.
 *
 * @param version the project's semantic version
 * @param digest a hash of its objects, which tells builds of one version apart
 */
public record Release(String version, String digest) {

    public static Release of(String version, List<ObjectNode> objects) {
        return new Release(
                version,
                UUID.nameUUIDFromBytes(Json.bytes(Json.array().addAll(objects)))
                        .toString()
                        .substring(0, 8));
    }

    /** Parses the result of {@link #toString}. */
    public static Release parse(String text) {
        int separator = text.lastIndexOf('_');
        return new Release(text.substring(0, Math.max(0, separator)), text.substring(separator + 1));
    }

    @Override
    public String toString() {
        return version + "_" + digest;
    }
}
