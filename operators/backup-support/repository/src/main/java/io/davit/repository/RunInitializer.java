package io.davit.repository;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.chunk.Chunker;
import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.crypto.EncryptedDocuments;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.gc.UnreferencedPacks;
import io.davit.repository.index.IndexReader;
import io.davit.repository.pack.BlockReader;
import io.davit.repository.pack.ChunkIndex;
import io.davit.repository.pack.PackId;
import io.davit.repository.pack.PackUsage;
import io.davit.repository.pack.PackWriter;
import io.davit.repository.restic.VolumeRepositories;
import io.davit.repository.run.DefaultRunWriter;
import io.davit.repository.run.IntegrityChecker;
import io.davit.repository.run.Manifest;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunCatalog;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunStorageId;
import io.davit.repository.run.RunStorageIdFactory;
import io.davit.repository.run.RunVolumes;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.WriterMarker;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Begins a run: finds the reusable chunks, in the order that {@code PackCollector} relies on. */
final class RunInitializer {

    private final BlobStore blobStore;
    private final DerivedKeys derivedKeys;
    private final EncryptedDocuments documents;
    private final RunCatalog catalog;
    private final RunStorageIdFactory storageIdFactory;
    private final InstantSource clock;

    RunInitializer(
            BlobStore blobStore,
            DerivedKeys derivedKeys,
            EncryptedDocuments documents,
            RunCatalog catalog,
            RunStorageIdFactory storageIdFactory,
            InstantSource clock) {
        this.blobStore = blobStore;
        this.derivedKeys = derivedKeys;
        this.documents = documents;
        this.catalog = catalog;
        this.storageIdFactory = storageIdFactory;
        this.clock = clock;
    }

    RunWriter begin(RunId id, Optional<Origin> origin) {
        Optional<RunId> qualified = origin.map(each -> id.withClusterSuffix(each.cluster()));
        qualified.ifPresent(each -> fenceEarlierWriters(each, null, origin));
        return tryToBegin(id, origin)
                .or(() -> qualified.flatMap(each -> tryToBegin(each, origin)))
                .orElseThrow(() -> alreadyExists(id));
    }

    /** Returns empty if another cluster has written, or is writing, a run with this ID. */
    private Optional<RunWriter> tryToBegin(RunId id, Optional<Origin> origin) {
        long writer = ThreadLocalRandom.current().nextLong();
        RunStorageId storageId = storageIdFactory.storageIdFor(id, writer);
        WriterMarker marker = WriterMarker.create(blobStore, storageId, obfuscatedClusterId(origin), clock);
        try {
            if (!fenceEarlierWriters(id, storageId, origin)) {
                WriterMarker.remove(blobStore, storageId);
                return Optional.empty();
            }
            ChunkIndex chunkIndex = new ChunkIndex();
            Map<PackId, PackUsage> packs = indexPreviousRuns(id, chunkIndex);
            PackWriter packWriter = new PackWriter(blobStore, derivedKeys, writer, chunkIndex, packs);
            return Optional.of(new DefaultRunWriter(
                    blobStore,
                    documents,
                    clock,
                    id,
                    origin,
                    storageId,
                    marker,
                    new Chunker(derivedKeys),
                    packWriter,
                    new RunVolumes(
                            new VolumeRepositories(blobStore, derivedKeys),
                            catalog,
                            storageId,
                            marker,
                            this::loadPendingDeletionFilter)));
        } catch (RuntimeException e) {
            WriterMarker.remove(blobStore, storageId);
            throw e;
        }
    }

    private String obfuscatedClusterId(Optional<Origin> origin) {
        return origin.map(each -> derivedKeys.obfuscateName("cluster " + each.cluster(), Long.BYTES))
                .orElse("");
    }

    /**
     * Prevents this cluster's earlier writers of the run, which may only be slow, from committing it.
     *
     * @return false if another cluster uses the ID
     */
    private boolean fenceEarlierWriters(RunId id, @Nullable RunStorageId ownStorageId, Optional<Origin> origin) {
        boolean free = true;
        for (BlobInfo marker : blobStore.list(RunStorageId.MARKERS_FOLDER + storageIdFactory.runPrefix(id))) {
            RunStorageId other = RunStorageId.fromFileName(marker.name());
            if (other.equals(ownStorageId)) {
                continue;
            }
            if (WriterMarker.belongsToOtherCluster(blobStore, other, obfuscatedClusterId(origin))) {
                free = false;
            } else if (blobStore.create(other.manifestFile(), RunStorageId.ABANDONED_MANIFEST_CONTENT)) {
                WriterMarker.remove(blobStore, other);
            }
        }
        if (catalog.listStorageIds(storageIdFactory.runPrefix(id)).isEmpty()) {
            return free;
        }
        boolean foreign = origin.isPresent()
                && catalog.list(storageIdFactory.runPrefix(id)).readableRuns().stream()
                        .flatMap(run -> run.cluster().stream())
                        .anyMatch(cluster -> !cluster.equals(origin.get().cluster()));
        if (!foreign) {
            throw alreadyExists(id);
        }
        return false;
    }

    private static RepositoryException alreadyExists(RunId id) {
        return new RepositoryException(
                Reason.Exists, "run " + id + " already exists in the location; choose another name");
    }

    /**
     * Indexes the chunks of the newest run in each of the owner's series. Deduplicating against other owners would
     * reveal their contents.
     */
    private Map<PackId, PackUsage> indexPreviousRuns(RunId id, ChunkIndex chunkIndex) {
        Map<String, Long> packSizes = reusablePacks();
        Map<PackId, PackUsage> packs = new HashMap<>();
        Set<String> series = new HashSet<>();
        List<Run> runs = new ArrayList<>(
                catalog.list(storageIdFactory.namespacePrefix(id.series())).runs());
        // The run's own series is the most similar, so the others must not fill the index first.
        runs.sort(Comparator.comparing(run -> !run.id().series().equals(id.series())));
        for (Run run : runs) {
            if (!chunkIndex.isFull() && series.add(run.id().series())) {
                indexChunks(run.id(), packSizes, chunkIndex, packs);
            }
        }
        return packs;
    }

    /** Returns the sizes of the packs that new runs may reuse. Must be called before any manifest is read. */
    private Map<String, Long> reusablePacks() {
        Predicate<String> isMarkedForDeletion = loadPendingDeletionFilter();
        Map<String, Long> packSizes = IntegrityChecker.listPackSizes(blobStore);
        packSizes.keySet().removeIf(isMarkedForDeletion);
        blobStore
                .list(BlockReader.CORRUPT_MARKER_FOLDER)
                .forEach(file -> packSizes.remove(BlockReader.packFileForCorruptMarker(file.name())));
        return packSizes;
    }

    private Predicate<String> loadPendingDeletionFilter() {
        Collection<UnreferencedPacks> all =
                UnreferencedPacks.readAll(blobStore, documents).values();
        return file ->
                all.stream().anyMatch(each -> each.isUnknown() || each.packs().contains(file));
    }

    /** Indexes the chunks of one run. A corrupt run is skipped, so that it does not prevent a new one. */
    private void indexChunks(
            RunId run, Map<String, Long> usablePacks, ChunkIndex chunkIndex, Map<PackId, PackUsage> packs) {
        try {
            for (RunStorageId storageId : catalog.listStorageIds(storageIdFactory.runPrefix(run))) {
                Manifest manifest = catalog.readManifest(storageId);
                Map<PackId, PackUsage> reusable = new HashMap<>(manifest.packs());
                reusable.entrySet()
                        .removeIf(each -> !each.getValue().isWorthReusing()
                                || !Objects.equals(
                                        usablePacks.get(each.getKey().fileName()),
                                        each.getValue().storedBytes()));
                packs.putAll(reusable);
                new IndexReader(new BlockReader(blobStore, derivedKeys), manifest.indexRoot())
                        .visitChunks((hash, location) -> {
                            if (reusable.containsKey(location.pack())) {
                                chunkIndex.add(hash, location);
                            }
                        });
            }
        } catch (RepositoryException e) {
            if (!e.isDataLoss()) {
                throw e;
            }
        }
    }
}
