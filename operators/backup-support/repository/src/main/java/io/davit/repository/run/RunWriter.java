package io.davit.repository.run;

import io.davit.repository.restic.VolumeWriter;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Writes a run. The run is invisible until it is {@linkplain #commit committed}, and is discarded otherwise. */
public interface RunWriter extends AutoCloseable {

    RunId id();

    /** Adds an entry from memory. Efficient for many small entries. */
    void add(String path, byte[] content);

    /** Adds an entry of any size from a stream, with bounded memory. */
    void add(String path, InputStream content) throws IOException;

    /**
     * Begins the backup of a volume with restic; empty if the location cannot hold one. It is closed with the run at the latest.
     *
     * @param name {@code NAMESPACE/PVC}
     */
    default Optional<VolumeWriter> beginVolume(String name) {
        return Optional.empty();
    }

    /** Returns whether the location can hold application data, and not only API objects. */
    default boolean acceptsData() {
        return true;
    }

    /** Returns the total size of the added content. */
    long totalBytes();

    /** Returns the number of bytes added to the repository. */
    long storedBytes();

    /** Commits the run atomically. */
    Run commit(ObjectNode metadata);

    @Override
    void close();
}
