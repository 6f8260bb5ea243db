package io.davit.repository.crypto;

import com.github.luben.zstd.Zstd;
import io.davit.model.json.Json;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes small encrypted JSON files. */
public final class EncryptedDocuments {

    private static final String FORMAT_FIELD = "format";

    /** The format version, incremented for changes that older releases cannot read. */
    private static final int CURRENT_FORMAT_VERSION = 1;

    private static final int COMPRESSION_LEVEL = 9;

    private final BlobStore blobStore;
    private final DerivedKeys derivedKeys;

    public EncryptedDocuments(BlobStore blobStore, DerivedKeys derivedKeys) {
        this.blobStore = blobStore;
        this.derivedKeys = derivedKeys;
    }

    /**
     * @return false if the file exists
     */
    public boolean create(String name, ObjectNode document) {
        return blobStore.create(name, encrypt(name, document));
    }

    byte[] encrypt(String name, ObjectNode document) {
        byte[] json = Json.bytes(document.put(FORMAT_FIELD, CURRENT_FORMAT_VERSION));
        return derivedKeys.encrypt(name, Zstd.compress(json, COMPRESSION_LEVEL));
    }

    public ObjectNode read(String name) {
        byte[] compressed = derivedKeys.decrypt(blobStore, name, blobStore.readAllBytes(name));
        ObjectNode document = Json.parseObject(Zstd.decompress(compressed, (int) Zstd.getFrameContentSize(compressed)));
        int format = document.path(FORMAT_FIELD).asInt();
        if (format > CURRENT_FORMAT_VERSION) {
            throw new RepositoryException(
                    Reason.Damaged,
                    blobStore + "/" + name + " has format " + format
                            + ", which this version does not support; upgrade Davit");
        }
        return document;
    }
}
