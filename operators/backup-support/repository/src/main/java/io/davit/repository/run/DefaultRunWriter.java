package io.davit.repository.run;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.chunk.Chunker;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.crypto.EncryptedDocuments;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.index.IndexEntry;
import io.davit.repository.index.IndexEntrySorter;
import io.davit.repository.index.IndexWriter;
import io.davit.repository.pack.ChunkIndex;
import io.davit.repository.pack.PackWriter;
import io.davit.repository.restic.VolumeWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.node.ObjectNode;

/** Writes a run whose marker already exists. Thread-safe. */
public final class DefaultRunWriter implements RunWriter {

    private final BlobStore blobStore;
    private final EncryptedDocuments documents;
    private final InstantSource clock;
    private final RunId id;
    private final Optional<Origin> origin;
    private final RunStorageId storageId;
    private final WriterMarker marker;
    private final Chunker chunker;
    private final PackWriter packWriter;
    private final RunVolumes volumes;
    private final IndexEntrySorter indexEntries;
    private final Instant startTime;
    private final AtomicLong addedBytes = new AtomicLong();

    /** Splitting archives by file may take a third of the next run's index. Later files are stored in whole chunks. */
    private final AtomicLong remainingFileSplits = new AtomicLong(ChunkIndex.CAPACITY / 3);

    private boolean finished;

    public DefaultRunWriter(
            BlobStore blobStore,
            EncryptedDocuments documents,
            InstantSource clock,
            RunId id,
            Optional<Origin> origin,
            RunStorageId storageId,
            WriterMarker marker,
            Chunker chunker,
            PackWriter packWriter,
            RunVolumes volumes) {
        this.blobStore = blobStore;
        this.documents = documents;
        this.clock = clock;
        this.id = id;
        this.origin = origin;
        this.storageId = storageId;
        this.marker = marker;
        this.chunker = chunker;
        this.packWriter = packWriter;
        this.volumes = volumes;
        this.indexEntries = new IndexEntrySorter(packWriter::flush);
        this.startTime = clock.instant();
    }

    @Override
    public RunId id() {
        return id;
    }

    @Override
    public void add(String path, byte[] content) {
        if (content.length > Chunker.MIN_CHUNK_SIZE) {
            try {
                add(path, new ByteArrayInputStream(content));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        } else {
            marker.renew();
            ContentHash hash = ContentHash.of(content, content.length);
            add(new IndexEntry(path, content.length, hash, 0, packWriter.store(hash, content)));
        }
    }

    @Override
    public void add(String path, InputStream content) throws IOException {
        StreamWriter stream = new StreamWriter(packWriter, remainingFileSplits);
        chunker.split(content, (chunk, only) -> {
            marker.renew();
            stream.accept(chunk, only);
        });
        add(stream.finish(path));
    }

    private void add(IndexEntry indexEntry) {
        addedBytes.addAndGet(indexEntry.size());
        synchronized (indexEntries) {
            indexEntries.add(indexEntry);
        }
    }

    @Override
    public Optional<VolumeWriter> beginVolume(String name) {
        return Optional.of(volumes.beginVolume(name, id, origin, startTime));
    }

    @Override
    public long totalBytes() {
        return addedBytes.get() + volumes.totalBytes();
    }

    @Override
    public long storedBytes() {
        return packWriter.storedBytes() + volumes.storedBytes();
    }

    @Override
    public Run commit(ObjectNode metadata) {
        CountingIterator sorted = new CountingIterator(indexEntries.sortedIterator());
        IndexWriter.Root list = new IndexWriter(packWriter).write(sorted);
        packWriter.finish();
        ObjectNode recorded = metadata.deepCopy();
        volumes.writeTo(recorded);
        origin.ifPresent(
                each -> recorded.put(Run.CLUSTER_KEY, each.cluster()).put(Run.CLUSTER_REVISION_KEY, each.revision()));
        origin.map(Origin::abandonedId)
                .filter(each -> !each.isEmpty())
                .ifPresent(each -> recorded.put(Run.ABANDONED_ID_KEY, each));
        Run run = new Run(
                id,
                startTime,
                clock.instant(),
                sorted.entryCount,
                sorted.bytes + volumes.totalBytes(),
                storedBytes(),
                recorded,
                Optional.empty());
        // The manifest may be created even if the response is lost.
        finished = true;
        if (!documents.create(
                storageId.manifestFile(), new Manifest(run, list, packWriter.referencedPacks()).toJson())) {
            finished = false;
            throw new RepositoryException(
                    Reason.Abandoned,
                    "run " + id
                            + " was abandoned, because it was started again or was idle for too long; retry it unless another "
                            + "attempt is running");
        }
        cleanUpQuietly(() -> WriterMarker.remove(blobStore, storageId));
        cleanUpQuietly(volumes::onCommitted);
        return run;
    }

    /** Deletes everything that was written except the packs of volumes, unless the run was committed. */
    @Override
    public void close() {
        volumes.close();
        if (finished) {
            packWriter.close();
        } else {
            finished = true;
            cleanUpQuietly(() -> {
                packWriter.deleteWrittenPacks();
                WriterMarker.remove(blobStore, storageId);
            });
        }
    }

    /** Runs a best-effort cleanup. The next garbage collection deletes whatever it leaves behind. */
    private static void cleanUpQuietly(Runnable removal) {
        try {
            removal.run();
        } catch (RepositoryException ignored) {
            return;
        }
    }

    private static final class CountingIterator implements Iterator<IndexEntry> {

        private final Iterator<IndexEntry> indexEntries;
        private long entryCount;
        private long bytes;

        CountingIterator(Iterator<IndexEntry> indexEntries) {
            this.indexEntries = indexEntries;
        }

        @Override
        public boolean hasNext() {
            return indexEntries.hasNext();
        }

        @Override
        public IndexEntry next() {
            IndexEntry indexEntry = indexEntries.next();
            entryCount++;
            bytes += indexEntry.size();
            return indexEntry;
        }
    }
}
