package io.davit.repository.gc;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.crypto.EncryptedDocuments;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.pack.BlockReader;
import io.davit.repository.pack.PackId;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.restic.VolumeGarbageFinder;
import io.davit.repository.restic.VolumeRepositories;
import io.davit.repository.run.Manifest;
import io.davit.repository.run.PackRepairer;
import io.davit.repository.run.RunCatalog;
import io.davit.repository.run.RunStorageId;
import io.davit.repository.run.WriterMarker;
import io.davit.repository.transfer.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes unreferenced packs in two phases, concurrently with writers and other collections.
 *
 * <pre>
 * A writer                                     A collection
 *   creates its marker                           reads the packs that earlier collections marked
 *   reads the marked packs                       lists the markers
 *   finds reusable chunks in manifests           lists the manifests: a writer without one is in progress
 *   writes packs                                 deletes packs that are marked and unreferenced
 *   creates its manifest                         marks unreferenced packs for deletion
 *   removes its marker
 * </pre>
 *
 * <p>A pack may be deleted only if every writer that could use it either knows that it is marked or has finished, in
 * which case its manifest is listed and references its packs. A writer that does not know created its marker before the
 * pack was marked, so its marker appears in every later listing, and one such listing is enough. A writer that
 * starts later does not use the pack.
 *
 * <p>A writer that is inactive for too long is abandoned: the collection takes its manifest's name, so it can no longer
 * commit. Only the next collection relies on that, because the manifest may still win where files are not created
 * atomically. Clocks determine only when to abandon a writer, so a wrong clock costs at worst one uncommitted run.
 *
 * <p>The files of the volumes' restic repositories are treated like packs.
 */
public final class PackCollector {

    /** For how many grace periods the packs of an interrupted volume backup are kept for the next attempt. */
    private static final int RESUME_WINDOW_IN_GRACE_PERIODS = 3;

    private final BlobStore blobStore;
    private final EncryptedDocuments documents;
    private final RunCatalog catalog;
    private final Instant now;
    private final Duration gracePeriod;

    private final List<BlobInfo> packs;
    private final List<BlobInfo> verificationFiles;
    private final List<BlobInfo> repairFiles;

    /** The results of earlier collections, by file name. */
    private final Map<String, UnreferencedPacks> previousGcResults;

    /** The writers in progress, each with its latest heartbeat. */
    private final Map<RunStorageId, String> heartbeatsByWriter;

    private final Set<RunStorageId> finishedStorageIds;
    private final Set<String> referencedFiles;
    private final Queue<StoredVolume> referencedVolumes = new ConcurrentLinkedQueue<>();

    /** The unreferenced files that unfinished backups have written. */
    private final Set<String> resumableFiles;

    /**
     * @param gracePeriod how long packs marked for deletion are kept, and how long writers may be inactive
     */
    public PackCollector(
            BlobStore blobStore,
            EncryptedDocuments documents,
            RunCatalog catalog,
            VolumeRepositories repositories,
            Instant now,
            Duration gracePeriod) {
        this.blobStore = blobStore;
        this.documents = documents;
        this.catalog = catalog;
        this.now = now;
        this.gracePeriod = gracePeriod;
        List<BlobInfo> ownPacks = blobStore.list(PackId.FOLDER).stream()
                .filter(file -> PackId.isPack(file.name()))
                .toList();
        VolumeGarbageFinder garbage = repositories.newGarbageFinder();
        this.verificationFiles = blobStore.list(RunStorageId.VERIFICATIONS_FOLDER);
        this.repairFiles = blobStore.list(PackRepairer.FOLDER);
        this.previousGcResults = loadPreviousGcResults();
        this.heartbeatsByWriter = listWriterHeartbeats();
        List<BlobInfo> manifests = blobStore.list(RunStorageId.MANIFESTS_FOLDER);
        this.finishedStorageIds = manifests.stream()
                .map(file -> RunStorageId.fromFileName(file.name()))
                .collect(Collectors.toSet());
        abandonStaleWriters();
        removeWriterMarkers();
        this.referencedFiles = findReferencedPacks(manifests);
        Map<Long, String> seriesByActiveWriter = heartbeatsByWriter.keySet().stream()
                .collect(Collectors.toMap(RunStorageId::writerId, RunStorageId::seriesPrefix, (first, _) -> first));
        VolumeGarbageFinder.UnreferencedFiles unreferenced = garbage.findUnreferenced(
                referencedVolumes,
                seriesByActiveWriter,
                now.minus(gracePeriod.multipliedBy(RESUME_WINDOW_IN_GRACE_PERIODS)));
        this.packs =
                Stream.concat(ownPacks.stream(), unreferenced.files().stream()).toList();
        this.resumableFiles = new HashSet<>(unreferenced.resumable());
        ownPacks.stream()
                .map(BlobInfo::name)
                .filter(pack -> seriesByActiveWriter.containsKey(
                        PackId.fromFileName(pack).writerId()))
                .forEach(resumableFiles::add);
    }

    public CollectionResult collect() {
        verificationFiles.stream()
                .filter(file -> !finishedStorageIds.contains(RunStorageId.fromFileName(file.name()))
                        && !catalog.indicatesLostRun(file.name()))
                .forEach(orphan -> blobStore.delete(orphan.name()));
        delete(repairFiles.stream()
                .map(BlobInfo::name)
                .filter(file -> PackRepairer.packFileOf(file)
                        .filter(pack -> !referencedFiles.contains(pack))
                        .isPresent())
                .collect(Collectors.toSet()));
        Set<String> deleted = sweepMarkedPacks();
        blobStore.list(BlockReader.CORRUPT_MARKER_FOLDER).stream()
                .filter(file -> packNames().noneMatch(BlockReader.packFileForCorruptMarker(file.name())::equals))
                .forEach(file -> blobStore.delete(file.name()));
        Set<String> marked = markUnreferenced(deleted);
        long freed = packs.stream()
                .filter(pack -> deleted.contains(pack.name()))
                .mapToLong(BlobInfo::size)
                .sum();
        return new CollectionResult(marked.size(), deleted.size(), freed);
    }

    private Map<String, UnreferencedPacks> loadPreviousGcResults() {
        Map<String, UnreferencedPacks> read = UnreferencedPacks.readAll(blobStore, documents);
        // The clock was wrong then or is wrong now, so these records are discarded and rewritten.
        read.entrySet().removeIf(each -> {
            boolean inFuture = each.getValue().time().isAfter(now);
            if (inFuture) {
                blobStore.delete(each.getKey());
            }
            return inFuture;
        });
        return read;
    }

    private Map<RunStorageId, String> listWriterHeartbeats() {
        return blobStore.list(RunStorageId.MARKERS_FOLDER).stream()
                .map(BlobInfo::name)
                .collect(Collectors.toMap(
                        RunStorageId::fromFileName,
                        heartbeat -> heartbeat,
                        (one, other) -> one.compareTo(other) > 0 ? one : other));
    }

    private void abandonStaleWriters() {
        heartbeatsByWriter.forEach((writer, heartbeat) -> {
            boolean stale = gcResultsPastGracePeriod()
                    .anyMatch(each -> heartbeat.equals(each.getValue().writers().get(writer.name())));
            if (stale && !finishedStorageIds.contains(writer)) {
                blobStore.create(writer.manifestFile(), RunStorageId.ABANDONED_MANIFEST_CONTENT);
            }
        });
    }

    private void removeWriterMarkers() {
        heartbeatsByWriter.keySet().stream()
                .filter(finishedStorageIds::contains)
                .forEach(writer -> WriterMarker.remove(blobStore, writer));
        heartbeatsByWriter.keySet().removeAll(finishedStorageIds);
    }

    private Set<String> findReferencedPacks(List<BlobInfo> manifests) {
        Set<String> all = ConcurrentHashMap.newKeySet();
        Parallel.map(
                blobStore.concurrency(),
                RunCatalog.committedStorageIds(manifests),
                storageId -> all.addAll(packsReferencedBy(storageId)));
        return all;
    }

    /**
     * Returns the packs that a run references, and notes its volumes. A corrupt manifest is not skipped, because it may be repaired and would
     * then need its packs.
     */
    private Set<String> packsReferencedBy(RunStorageId storageId) {
        try {
            Manifest manifest = catalog.readManifest(storageId);
            referencedVolumes.addAll(manifest.run().volumes());
            return manifest.packs().keySet().stream().map(PackId::fileName).collect(Collectors.toSet());
        } catch (RepositoryException e) {
            if (e.reason() == Reason.Missing) {
                return Set.of();
            }
            throw e;
        }
    }

    private Set<String> sweepMarkedPacks() {
        Set<String> deleted = new HashSet<>();
        // A concurrent collection may be ahead, and packs that it removed from the list may be in use again.
        Set<String> existing = blobStore.list(UnreferencedPacks.FOLDER).stream()
                .map(BlobInfo::name)
                .collect(Collectors.toSet());
        Map<String, UnreferencedPacks> eligible = gcResultsPastGracePeriod()
                .filter(each -> existing.contains(each.getKey()))
                .filter(each -> isObservedByAllWriters(each.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        eligible.values()
                .forEach(marked -> packNames()
                        .filter(marked.packs()::contains)
                        .filter(Predicate.not(referencedFiles::contains))
                        .forEach(deleted::add));
        deleted.stream()
                .collect(Collectors.groupingBy(VolumeGarbageFinder::deletionOrder, TreeMap::new, Collectors.toSet()))
                .values()
                .forEach(this::delete);
        delete(eligible.keySet());
        previousGcResults.keySet().removeAll(eligible.keySet());
        return deleted;
    }

    private void delete(Set<String> files) {
        Parallel.map(blobStore.concurrency(), List.copyOf(files), file -> {
            blobStore.delete(file);
            return file;
        });
    }

    private boolean isObservedByAllWriters(String gcResultFile) {
        Stream<Set<String>> laterLists = previousGcResults.values().stream()
                .filter(each -> each.predecessors().contains(gcResultFile))
                .map(each -> each.writers().keySet());
        Set<String> activeWriters =
                heartbeatsByWriter.keySet().stream().map(RunStorageId::name).collect(Collectors.toSet());
        return activeWriters.isEmpty()
                || laterLists.anyMatch(list -> list.stream().noneMatch(activeWriters::contains));
    }

    private Set<String> markUnreferenced(Set<String> deleted) {

        Set<String> marked = packNames()
                .filter(pack -> !referencedFiles.contains(pack) && !deleted.contains(pack))
                .filter(pack -> !resumableFiles.contains(pack))
                .filter(pack -> previousGcResults.values().stream()
                        .noneMatch(each -> each.packs().contains(pack)))
                .collect(Collectors.toSet());
        Map<String, String> heartbeats = new HashMap<>();
        heartbeatsByWriter.forEach((writer, heartbeat) -> heartbeats.put(writer.name(), heartbeat));
        boolean hasNewPacks = !previousGcResults.values().stream()
                .flatMap(each -> each.writers().entrySet().stream())
                .collect(Collectors.toSet())
                .containsAll(heartbeats.entrySet());
        if (hasNewPacks || !marked.isEmpty()) {
            documents.create(
                    UnreferencedPacks.FOLDER + UUID.randomUUID(),
                    new UnreferencedPacks(now, Set.copyOf(previousGcResults.keySet()), heartbeats, marked).toJson());
        }
        return marked;
    }

    private Stream<String> packNames() {
        return packs.stream().map(BlobInfo::name);
    }

    private Stream<Map.Entry<String, UnreferencedPacks>> gcResultsPastGracePeriod() {
        return previousGcResults.entrySet().stream()
                .filter(each -> !now.isBefore(each.getValue().time().plus(gracePeriod)));
    }
}
