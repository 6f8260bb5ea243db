package io.davit.repository.pack;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.error.RepositoryException;
import java.util.Optional;

/** Supplies the content of a chunk that cannot be read where its run stored it. */
public interface ChunkFallback {

    Optional<byte[]> find(ContentHash hash, PackId damagedPack);

    /** Returns the content, or rethrows the failure if it is transient or there is no intact copy. */
    default byte[] recover(StoredChunk chunk, RepositoryException failure) {
        if (!failure.isDataLoss()) {
            throw failure;
        }
        return find(chunk.hash(), chunk.location().pack()).orElseThrow(() -> failure);
    }
}
