package io.davit.admin.snapshot;

import io.davit.kinds.protobuf.Protobuf;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Decodes objects from an API server's storage formats, JSON and protobuf, and detects encrypted ones. */
final class StorageDecoder {

    private static final String ENCRYPTION_PREFIX = "k8s:enc:";

    /** The number of colon-terminated fields in the encryption prefix: provider, version and key name. */
    private static final int ENCRYPTION_PREFIX_FIELD_COUNT = 3;

    private static final int MAX_ENCRYPTION_PREFIX_BYTES = 200;

    private StorageDecoder() {}

    /**
     * @throws SnapshotException if the value cannot be decoded
     */
    static ObjectNode decode(ObjectName name, StoredValue value) {
        byte[] bytes = value.bytes().get();
        Optional<String> provider = encryptionProvider(bytes);
        if (provider.isPresent()) {
            throw new SnapshotException(name + " is encrypted at rest by " + provider.get()
                    + ": only an API server with that key can read it");
        }
        try {
            return Protobuf.isProtobuf(bytes) ? Protobuf.decode(bytes) : Json.parseObject(bytes);
        } catch (ApiException e) {
            throw new SnapshotException(name + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns the encryption provider, such as {@code aesgcm:v1:key1}, or empty if the value is not encrypted. */
    private static Optional<String> encryptionProvider(byte[] bytes) {
        String start =
                new String(bytes, 0, Math.min(bytes.length, MAX_ENCRYPTION_PREFIX_BYTES), StandardCharsets.ISO_8859_1);
        if (!start.startsWith(ENCRYPTION_PREFIX)) {
            return Optional.empty();
        }
        int end = ENCRYPTION_PREFIX.length() - 1;
        for (int word = 0; word < ENCRYPTION_PREFIX_FIELD_COUNT && end >= 0; word++) {
            end = start.indexOf(':', end + 1);
        }
        return Optional.of(end < 0 ? "an unknown provider" : start.substring(ENCRYPTION_PREFIX.length(), end));
    }
}
