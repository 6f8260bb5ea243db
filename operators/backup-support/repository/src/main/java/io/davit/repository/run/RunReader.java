package io.davit.repository.run;

import io.davit.repository.index.Entry;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.restic.VolumeReader;
import java.io.InputStream;
import java.util.stream.Stream;

/** Reads a run. Content that is not what was written is never returned: it is a {@code RepositoryException}. */
public interface RunReader extends AutoCloseable {

    /** Returns the run, without its verification. */
    Run run();

    /** Returns all entries, sorted by path. */
    Stream<Entry> entries();

    byte[] read(Entry entry);

    /** Streams the content of an entry, and verifies it as it is read. */
    InputStream open(Entry entry);

    /** Opens one of the run's {@linkplain Run#volumes volumes}. */
    VolumeReader open(StoredVolume volume);

    @Override
    void close();
}
