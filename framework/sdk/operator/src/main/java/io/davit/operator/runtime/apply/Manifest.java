package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Digest;
import io.fabric8.kubernetes.api.model.HasMetadata;
import org.jspecify.annotations.Nullable;

/**
 * An apply configuration: exactly the fields that the operator wants to own.
 *
 * @param tree the request body
 * @param digest the digest of the fields that the API server will record for the operator if it stores all values
 *     unchanged
 */
record Manifest(ObjectNode tree, long digest) {

    static Manifest of(ObjectNode tree) {
        ObjectNode fields = copyWithMetadata(tree);
        fields.remove("apiVersion");
        fields.remove("kind");
        ObjectNode metadata = (ObjectNode) fields.get("metadata");
        metadata.remove("name");
        metadata.remove("namespace");
        return new Manifest(tree, Digest.compute(fields));
    }

    Key key() {
        JsonNode metadata = tree.get("metadata");
        return new Key(textField(metadata, "namespace"), metadata.get("name").asText());
    }

    /**
     * Returns the body with a precondition: the API server rejects it if the object exists with a different {@code
     * resourceVersion}.
     */
    ObjectNode withResourceVersionPrecondition(String resourceVersion) {
        ObjectNode guarded = copyWithMetadata(tree);
        ((ObjectNode) guarded.get("metadata")).put("resourceVersion", resourceVersion);
        return guarded;
    }

    /** Returns the body with a UID precondition: the API server rejects it if the object was deleted or replaced. */
    ObjectNode withUidPrecondition(HasMetadata existing) {
        ObjectNode guarded = copyWithMetadata(tree);
        guarded.withObjectProperty("metadata").put("uid", existing.getMetadata().getUid());
        return guarded;
    }

    /** Copies the top level and that of the metadata, and shares the rest. */
    private static ObjectNode copyWithMetadata(ObjectNode tree) {
        ObjectNode copy = tree.objectNode().setAll(tree);
        copy.putObject("metadata").setAll((ObjectNode) tree.get("metadata"));
        return copy;
    }

    private static @Nullable String textField(JsonNode object, String field) {
        JsonNode value = object.get(field);
        return value == null || value.isNull() ? null : value.asText();
    }
}
