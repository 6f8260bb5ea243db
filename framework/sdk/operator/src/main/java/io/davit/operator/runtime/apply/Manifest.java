package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.HasMetadata;
import org.jspecify.annotations.Nullable;

/**
 * An object as it is applied: exactly the fields that the operator wants to own.
 *
 * @param tree the request's body
 * @param digest of the fields that the server will record for the operator, if it keeps all values as they are
 */
record Manifest(ObjectNode tree, long digest) {

    static Manifest of(ObjectNode tree) {
        ObjectNode fields = tree.deepCopy();
        fields.remove("apiVersion");
        fields.remove("kind");
        ObjectNode metadata = (ObjectNode) fields.get("metadata");
        metadata.remove("name");
        metadata.remove("namespace");
        return new Manifest(tree, Digest.of(fields));
    }

    Key key() {
        JsonNode metadata = tree.get("metadata");
        return new Key(text(metadata, "namespace"), metadata.get("name").asText());
    }

    /** The same, to be refused by the server if the object has another {@code resourceVersion} by then, or exists at all. */
    ObjectNode onlyIf(String resourceVersion) {
        ObjectNode guarded = tree.deepCopy();
        ((ObjectNode) guarded.get("metadata")).put("resourceVersion", resourceVersion);
        return guarded;
    }

    /** The same, to be rejected by the server if the object was deleted or replaced by another one of its name. */
    ObjectNode onlyFor(HasMetadata present) {
        ObjectNode guarded = tree.deepCopy();
        guarded.withObjectProperty("metadata").put("uid", present.getMetadata().getUid());
        return guarded;
    }

    private static @Nullable String text(JsonNode object, String field) {
        JsonNode value = object.get(field);
        return value == null || value.isNull() ? null : value.asText();
    }
}
