package io.davit.repository.run;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.index.IndexReader;
import io.davit.repository.pack.BlockReader;
import io.davit.repository.pack.ChunkIndex;
import io.davit.repository.pack.ChunkLocation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds intact copies of chunks in the runs of one namespace. It reads only as many of their indexes as it needs. */
final class ChunkFinder {

    private final RunCatalog catalog;
    private final BlockReader blockReader;
    private final List<RunStorageId> runs;
    private final Map<String, Long> packSizes;
    private ChunkIndex index = new ChunkIndex();
    private int indexedRuns;

    ChunkFinder(BlobStore blobStore, RunCatalog catalog, BlockReader blockReader, RunStorageId damagedRun) {
        this.catalog = catalog;
        this.blockReader = blockReader;
        // The run's own series is the most similar, so the others must not fill the index first.
        this.runs = catalog.listStorageIds(damagedRun.namespacePrefix()).stream()
                .sorted(Comparator.comparing(run -> !run.seriesPrefix().equals(damagedRun.seriesPrefix())))
                .toList();
        this.packSizes = IntegrityChecker.listPackSizes(blobStore);
    }

    Optional<byte[]> find(ContentHash hash) {
        for (ChunkLocation copy; (copy = locate(hash)) != null; ) {
            try {
                return Optional.of(blockReader.read(copy));
            } catch (RepositoryException e) {
                if (!e.isDataLoss()) {
                    throw e;
                }
                // The index holds one location for each chunk, so it is rebuilt without this block.
                index = new ChunkIndex();
                indexedRuns = 0;
            }
        }
        return Optional.empty();
    }

    private @Nullable ChunkLocation locate(ContentHash hash) {
        while (index.find(hash) == null && indexedRuns < runs.size() && !index.isFull()) {
            addChunks(runs.get(indexedRuns));
            indexedRuns++;
        }
        return index.find(hash);
    }

    private void addChunks(RunStorageId run) {
        try {
            new IndexReader(blockReader, catalog.readManifest(run).indexRoot()).visitChunks((hash, location) -> {
                if (!blockReader.isLost(location)
                        && location.offset() + (long) location.length()
                                <= packSizes.getOrDefault(location.pack().fileName(), 0L)) {
                    index.add(hash, location);
                }
            });
        } catch (RepositoryException e) {
            if (!e.isDataLoss()) {
                throw e;
            }
        }
    }
}
