package io.davit.repository.pack;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A chunk whose location is assigned when its block is full. */
public final class PendingChunk {

    private volatile @Nullable ChunkLocation location;

    PendingChunk() {}

    public PendingChunk(ChunkLocation location) {
        this.location = location;
    }

    void setLocation(ChunkLocation chunkLocation) {
        location = chunkLocation;
    }

    public ChunkLocation location() {
        return Objects.requireNonNull(location, "its block has not been written yet");
    }
}
