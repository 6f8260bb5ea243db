package io.davit.etcd.repository;

import io.davit.etcd.member.KeyValueHash;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;

/** The embedded store of an API server that runs without etcd. It can be saved only from within the same process. */
public interface EmbeddedStoreSource {

    /** @param dataBytes the size of the current objects, except Events, which expire */
    record Summary(KeyValueHash hash, long dataBytes) {}

    /** Writes a consistent snapshot of the store, including its history. */
    void save(OutputStream out) throws IOException;

    /**
     * Opens a snapshot as a server would, and reads all of it.
     *
     * @param directory a temporary directory that does not exist yet
     */
    Summary readAndHash(InputStream saved, Path directory) throws IOException;
}
