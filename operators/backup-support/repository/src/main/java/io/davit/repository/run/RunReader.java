package io.davit.repository.run;

import io.davit.repository.index.Entry;
import java.io.InputStream;
import java.util.stream.Stream;

/** Reads a run. Content that is not what was written is never returned: it is a {@code RepositoryException}. */
public interface RunReader extends AutoCloseable {

    /** Without its verification. */
    Run run();

    /** All entries, sorted by path. */
    Stream<Entry> entries();

    byte[] read(Entry entry);

    /** The content of an entry of any size, checked while it is read. */
    InputStream open(Entry entry);

    @Override
    void close();
}
