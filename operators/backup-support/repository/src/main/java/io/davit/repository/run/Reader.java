package io.davit.repository.run;

import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.index.CheckedStream;
import io.davit.repository.index.Contents;
import io.davit.repository.index.Entry;
import io.davit.repository.index.Item;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Reads a run. Thread-safe. */
public final class Reader implements RunReader {

    private final Run run;
    private final Contents contents;

    public Reader(Run run, Contents contents) {
        this.run = run;
        this.contents = contents;
    }

    @Override
    public Run run() {
        return run;
    }

    @Override
    public Stream<Entry> entries() {
        return StreamSupport.stream(
                        Spliterators.spliterator(
                                contents.items(), run.entries(), Spliterator.ORDERED | Spliterator.NONNULL),
                        false)
                .map(Item::entry);
    }

    @Override
    public byte[] read(Entry entry) {
        try (InputStream content = open(entry)) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public InputStream open(Entry entry) {
        Item item = contents.find(entry.path())
                .filter(found -> found.entry().equals(entry))
                .orElseThrow(() -> new RepositoryException(
                        Reason.Missing, "the run " + run.id() + " has no such entry: " + entry.path()));
        return new CheckedStream(contents.open(item), item);
    }

    @Override
    public void close() {}
}
