package io.davit.repository.run;

import java.io.IOException;
import java.io.InputStream;
import tools.jackson.databind.node.ObjectNode;

/** Writes a run. Nobody sees it before it is {@linkplain #commit committed}; without that it leaves nothing that counts. */
public interface RunWriter extends AutoCloseable {

    RunId id();

    /** Adds a content that is at hand. Any number of them may be small. */
    void add(String path, byte[] content);

    /** Adds a content of any size, of which little is in memory at a time. */
    void add(String path, InputStream content) throws IOException;

    /** The size of what was added. */
    long bytes();

    /** By how much the repository has grown. */
    long storedBytes();

    /** Makes the run complete, whole or not at all. */
    Run commit(ObjectNode facts);

    @Override
    void close();
}
