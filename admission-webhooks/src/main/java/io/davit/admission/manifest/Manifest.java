package io.davit.admission.manifest;

import io.davit.model.GroupVersionKind;
import io.davit.model.meta.Meta;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An object read from a file.
 *
 * @param file the file name as given
 * @param line the first line of the object's document
 */
public record Manifest(String file, int line, ObjectNode object) {

    public GroupVersionKind kind() {
        return kindOf(object);
    }

    public static GroupVersionKind kindOf(JsonNode object) {
        String version = object.path("apiVersion").asString("");
        int slash = version.indexOf('/');
        return new GroupVersionKind(
                slash < 0 ? "" : version.substring(0, slash),
                version.substring(slash + 1),
                object.path("kind").asString(""));
    }

    /** Returns an exception that rejects this manifest. */
    public UnreadableManifestException toRejectionException(String reason) {
        return new UnreadableManifestException(file + ":" + line, "is rejected: " + reason);
    }

    /** Returns a title such as {@code Deployment web/api}; empty for an unreadable file. */
    public String title() {
        return titleOf(object);
    }

    public static String titleOf(ObjectNode object) {
        if (object.isEmpty()) {
            return "";
        }
        Meta meta = Meta.of(object);
        String name =
                meta.name().isEmpty() ? object.at("/metadata/generateName").asString("") : meta.name();
        return kindOf(object).kind() + " " + (meta.namespace().isEmpty() ? "" : meta.namespace() + "/") + name;
    }
}
