package io.davit.repository.run;

import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.index.Entry;
import io.davit.repository.index.IndexEntry;
import io.davit.repository.index.IndexReader;
import io.davit.repository.index.VerifyingInputStream;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.restic.VolumeReader;
import io.davit.repository.restic.VolumeRepositories;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Reads a run. Thread-safe. */
public final class DefaultRunReader implements RunReader {

    private final Run run;
    private final IndexReader indexReader;
    private final VolumeRepositories volumeRepositories;

    public DefaultRunReader(Run run, IndexReader indexReader, VolumeRepositories volumeRepositories) {
        this.volumeRepositories = volumeRepositories;
        this.run = run;
        this.indexReader = indexReader;
    }

    @Override
    public Run run() {
        return run;
    }

    @Override
    public Stream<Entry> entries() {
        return StreamSupport.stream(
                        Spliterators.spliterator(
                                indexReader.entries(), run.entryCount(), Spliterator.ORDERED | Spliterator.NONNULL),
                        false)
                .map(IndexEntry::toEntry);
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
    public VolumeReader open(StoredVolume volume) {
        return volumeRepositories.openReader(volume);
    }

    @Override
    public InputStream open(Entry entry) {
        IndexEntry indexEntry = indexReader
                .find(entry.path())
                .filter(found -> found.toEntry().equals(entry))
                .orElseThrow(() -> new RepositoryException(
                        Reason.Missing, "the run " + run.id() + " has no such entry: " + entry.path()));
        return new VerifyingInputStream(indexReader.open(indexEntry), indexEntry);
    }

    @Override
    public void close() {}
}
