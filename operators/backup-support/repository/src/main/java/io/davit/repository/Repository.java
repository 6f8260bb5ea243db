package io.davit.repository;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.Protection;
import io.davit.repository.blobstore.ReadOnlyBlobStore;
import io.davit.repository.blobstore.RepositoryPrefixes;
import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.crypto.EncryptedDocuments;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.crypto.KeyFiles;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.gc.CollectionResult;
import io.davit.repository.gc.PackCollector;
import io.davit.repository.restic.VolumeRepositories;
import io.davit.repository.run.ClusterSelection;
import io.davit.repository.run.DamageAssessor;
import io.davit.repository.run.DefaultRunReader;
import io.davit.repository.run.IntegrityChecker;
import io.davit.repository.run.Manifest;
import io.davit.repository.run.Origin;
import io.davit.repository.run.PackRepairer;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunCatalog;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunStorageId;
import io.davit.repository.run.RunStorageIdFactory;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A backup repository in one blob store. Any number of processes may write, read and delete runs concurrently.
 *
 * <p>No file is modified after it is created, except that a repair replaces inventories. Names are hashes, numbers or
 * keyed pseudonyms. The folders are:
 *
 * <ul>
 *   <li>{@code keys/}: the random repository key, encrypted with the location's key and stored twice. All other keys
 *       are derived from it with HKDF-SHA256.
 *   <li>{@code runs/}: one manifest for each run. A run exists if and only if its manifest does.
 *   <li>{@code packs/}: the entries of runs and their index, as deduplicated, compressed and encrypted chunks.
 *   <li>{@code verifications/}: the latest verification result of each run, stored twice.
 *   <li>{@code damaged/} and {@code repairs/}: markers for corrupt packs, and replacements for their lost chunks.
 *   <li>{@code deletions/}: the number of runs that were deleted deliberately.
 *   <li>{@code writers/} and {@code condemned/}: the runs in progress, and the files that garbage collection has
 *       marked.
 *   <li>{@code restic/}: a repository in version 2 of restic's format for each volume. Its folder {@code davit/} has
 *       the inventory of the files that each run needs, and markers for verification, scrubbing and damage.
 * </ul>
 *
 * <p>Failures are thrown as {@link RepositoryException}.
 */
public final class Repository implements AutoCloseable {

    private static final Duration GC_GRACE_PERIOD = Duration.ofDays(1);

    private final BlobStore blobStore;
    private final InstantSource clock;
    private final KeyFiles keyFiles;
    private final DerivedKeys derivedKeys;
    private final EncryptedDocuments documents;
    private final RunCatalog catalog;
    private final RunStorageIdFactory storageIdFactory;
    private final Optional<Function<List<Run>, Origin>> originResolver;

    private Repository(Repository other, Function<List<Run>, Origin> identity) {
        this.blobStore = other.blobStore;
        this.clock = other.clock;
        this.keyFiles = other.keyFiles;
        this.derivedKeys = other.derivedKeys;
        this.documents = other.documents;
        this.catalog = other.catalog;
        this.storageIdFactory = other.storageIdFactory;
        this.originResolver = Optional.of(identity);
    }

    private Repository(BlobStore blobStore, KeyEncryptionKey key, InstantSource clock) {
        this.originResolver = Optional.empty();
        this.blobStore = blobStore;
        this.clock = clock;
        this.keyFiles = new KeyFiles(blobStore);
        this.derivedKeys = new DerivedKeys(keyFiles.unwrapRepositoryKey(key));
        this.documents = new EncryptedDocuments(blobStore, derivedKeys);
        this.catalog = new RunCatalog(blobStore, documents);
        this.storageIdFactory = new RunStorageIdFactory(derivedKeys);
    }

    /** Opens the repository in a blob store, and initializes one if the store is empty. */
    public static Repository open(BlobStore blobStore, KeyEncryptionKey key, InstantSource clock) {
        KeyFiles keys = new KeyFiles(blobStore);
        if (!keys.hasKeyFiles()) {
            keys.initialize(key);
        }
        return new Repository(blobStore, key, clock);
    }

    /** Opens an existing repository, for commands that only read. */
    public static Repository openExisting(BlobStore blobStore, KeyEncryptionKey key, InstantSource clock) {
        if (!new KeyFiles(blobStore).hasKeyFiles()) {
            throw new RepositoryException(
                    Reason.Missing, "there is no repository in " + blobStore + "; check the location and its prefix");
        }
        return new Repository(blobStore, key, clock);
    }

    /**
     * The same repository as one cluster uses it: new runs record that {@linkplain Run#cluster cluster}.
     *
     * @param identity identifies the cluster, given the existing runs of a series; called only when needed
     */
    public Repository forCluster(Function<List<Run>, Origin> identity) {
        return new Repository(this, identity);
    }

    /** Returns the ID of the cluster that {@linkplain #forCluster uses} the repository, given the runs of a series. */
    public Optional<String> clusterId(List<Run> runs) {
        return originResolver.map(each -> each.apply(runs).cluster());
    }

    /** Returns whether all writes are rejected. */
    public boolean isReadOnly() {
        return blobStore instanceof ReadOnlyBlobStore;
    }

    /**
     * Begins a run. Whoever began the same one earlier and did not complete it can't do so any more.
     *
     * <p>If another cluster uses the ID, the writer gets a {@linkplain RunId#withClusterSuffix qualified} one.
     *
     * @throws RepositoryException with {@link Reason#Exists} if the run is there
     */
    public RunWriter beginRun(RunId id) {
        return new RunInitializer(blobStore, derivedKeys, documents, catalog, storageIdFactory, clock)
                .begin(id, originResolver.map(each -> each.apply(runs(id.series()))));
    }

    /** Returns the committed runs of all series, newest first. Corrupt runs are omitted: see {@link #findCorruption}. */
    public List<Run> runs() {
        return catalog.list("").runs();
    }

    /** Returns the committed runs of a series, newest first. */
    public List<Run> runs(String series) {
        return catalog.list(storageIdFactory.seriesPrefix(series)).runs();
    }

    /**
     * Returns the committed runs of a series, newest first, omitting those that record a cluster other than {@linkplain
     * #forCluster this one}.
     */
    public List<Run> ownClusterRuns(String series) {
        List<Run> runs = runs(series);
        Optional<String> ownCluster = clusterId(runs);
        return runs.stream()
                .filter(run -> ownCluster.isEmpty()
                        || run.cluster().isEmpty()
                        || run.cluster().equals(ownCluster))
                .toList();
    }

    /**
     * Returns the run that a restore uses by default: the newest verified run of the {@linkplain ClusterSelection chosen cluster}.
     *
     * @param warnings receives a warning if a newer run is skipped
     * @throws RepositoryException if the cluster is ambiguous, or a run that may be newer is corrupt or lost
     */
    public Optional<Run> findNewestVerifiedRun(String series, Consumer<String> warnings) {
        List<Run> all = readableRuns(series);
        ClusterSelection choice = ClusterSelection.select(all, clusterId(all));
        List<Run> runs =
                all.stream().filter(run -> choice.includes(run.cluster())).toList();
        Optional<Run> newest = runs.stream().filter(Run::isVerified).findFirst();
        catalog.findCorruptionAfter(
                        storageIdFactory.seriesPrefix(series),
                        newest.map(Run::started).orElse(Instant.MIN))
                .ifPresent(damage -> {
                    String alternative = newest.map(
                                    run -> ". To restore the older " + run.id().name() + ", specify it by name")
                            .orElse("");
                    throw new RepositoryException(
                            Reason.Damaged,
                            "the newest run of %s may be damaged: %s%s"
                                    .formatted(series, damage.getMessage(), alternative),
                            damage);
                });
        newest.ifPresent(run -> runs.stream()
                .takeWhile(newer -> !newer.equals(run))
                .forEach(newer -> reportSkippedRun(newer, run, warnings)));
        return newest;
    }

    /** Runs that record no cluster have a single verification file, so its loss looks like a run that was never verified. */
    private void reportSkippedRun(Run newer, Run selected, Consumer<String> warnings) {
        String name = newer.id().name();
        if (newer.verification().isEmpty() && newer.cluster().isEmpty()) {
            throw new RepositoryException(
                    Reason.Missing,
                    ("the newer run %s was never verified, or its verification file %s/%s* is missing."
                                    + " Specify the run to restore: %s, or the older verified %s")
                            .formatted(
                                    name,
                                    blobStore,
                                    requireStorageId(newer.id()).verificationPrefix(),
                                    name,
                                    selected.id().name()));
        }
        warnings.accept("using run %s, because the newer %s %s"
                .formatted(
                        selected.id().name(),
                        name,
                        newer.verification().isEmpty() ? "is not verified" : "failed verification"));
    }

    /** Returns the matching run with this ID, or with a {@linkplain RunId#withClusterSuffix qualified} form of it. */
    public Optional<Run> findRun(RunId id, Predicate<Run> matches) {
        return findRun(id)
                .filter(matches)
                .or(() -> readableRuns(id.series()).stream()
                        .filter(run -> run.id().withoutClusterSuffix().equals(id) && matches.test(run))
                        .findFirst());
    }

    /** Returns the ID under which a run that a user names is stored. If several clusters used the name, this cluster's run wins. */
    public RunId resolveRunId(RunId id) {
        List<Run> runs = readableRuns(id.series());
        List<RunId> matching = runs.stream()
                .map(Run::id)
                .filter(each -> each.withoutClusterSuffix().equals(id))
                .toList();
        return matching.size() == 1
                ? matching.getFirst()
                : clusterId(runs)
                        .map(id::withClusterSuffix)
                        .filter(matching::contains)
                        .orElse(id);
    }

    /** Returns the runs of all series, including as unverified those whose verification record alone is corrupt. */
    public List<Run> readableRuns() {
        return catalog.list("").readableRuns();
    }

    /** Like {@link #readableRuns()}, for one series. */
    public List<Run> readableRuns(String series) {
        return catalog.list(storageIdFactory.seriesPrefix(series)).readableRuns();
    }

    /** Returns an error for each corrupt manifest and verification record of a series. */
    public List<RepositoryException> unreadableRunErrors(String series) {
        return catalog.list(storageIdFactory.seriesPrefix(series)).problems();
    }

    /** Returns a run. If only its verification record is corrupt, it counts as unverified. */
    public Optional<Run> findRun(RunId id) {
        RunCatalog.Listing listing = catalog.list(storageIdFactory.runPrefix(id));
        List<Run> readable = listing.readableRuns();
        if (readable.isEmpty() && !listing.problems().isEmpty()) {
            throw listing.problems().getFirst();
        }
        return readable.stream().findFirst();
    }

    public RunReader openRun(RunId id) {
        RunStorageId storageId = requireStorageId(id);
        Manifest manifest = catalog.readManifest(storageId);
        return new DefaultRunReader(manifest.run(), packRepairer(storageId).open(manifest), volumeRepositories());
    }

    /** Records the result of verifying a run. */
    public void recordVerification(RunId id, Verification verification) {
        catalog.recordVerification(requireStorageId(id), verification);
    }

    /** Returns the journal that is stored alongside the runs of a series. */
    public Journal journal(String series) {
        return new Journal(blobStore, derivedKeys, storageIdFactory.seriesPrefix(series));
    }

    /**
     * Makes a run unverified. Call this before deleting the newest run of a series: a verification record that outlives
     * its manifest marks the run as lost.
     *
     * @throws RepositoryException with {@link Reason#Denied}, and without changing the run, if it is locked
     */
    public void deleteVerification(RunId id) {
        requireDeletable(id);
        blobStore
                .list(RunStorageId.VERIFICATIONS_FOLDER + storageIdFactory.runPrefix(id))
                .forEach(file -> blobStore.delete(file.name()));
    }

    /** Deletes a run if it exists, even a corrupt one. Its data is reclaimed by {@link #collectGarbage}. */
    public void delete(RunId id) {
        for (RunStorageId storageId : catalog.listStorageIds(storageIdFactory.runPrefix(id))) {
            retentionLocks().requireNoLock(id, storageId);
            DeletionCounter deletions = new DeletionCounter(blobStore, storageId.seriesPrefix());
            boolean counted = deletions.increment();
            blobStore.delete(storageId.manifestFile());
            blobStore.list(storageId.verificationPrefix()).forEach(file -> blobStore.delete(file.name()));
            if (!counted) {
                deletions.increment();
            }
        }
    }

    /** Returns how many runs of the series have been {@linkplain #delete deleted}. */
    public long deletionCount(String series) {
        return new DeletionCounter(blobStore, storageIdFactory.seriesPrefix(series)).count();
    }

    /** Returns the directory or the URL of the repository. */
    public String address() {
        return blobStore.toString();
    }

    /** Returns whether a repository has been initialized in the blob store. */
    public static boolean existsIn(BlobStore blobStore) {
        return new KeyFiles(blobStore).hasKeyFiles();
    }

    /**
     * Marks unreferenced data, and deletes data that was marked at least a day ago. Safe to run concurrently with
     * writers.
     */
    public CollectionResult collectGarbage() {
        return collectGarbage(GC_GRACE_PERIOD);
    }

    /**
     * Collects garbage with a custom grace period.
     *
     * @param gracePeriod how long unreferenced data is kept for readers that still use it; writers that have been inactive
     *     for this long are abandoned
     */
    public CollectionResult collectGarbage(Duration gracePeriod) {
        return new PackCollector(blobStore, documents, catalog, volumeRepositories(), clock.instant(), gracePeriod)
                .collect();
    }

    /**
     * Returns the corruption found, each error with its file and remedy. Reads only metadata: only a restore verifies
     * all data.
     */
    public List<RepositoryException> findCorruption() {
        return new IntegrityChecker(blobStore, catalog, volumeRepositories()).findCorruption();
    }

    /**
     * Reads the share of this cluster's volume data that is due, so that all of it is read once in a number of days.
     *
     * @return an error for each corrupt file, whose runs {@link #assessDamage} then finds
     */
    public List<RepositoryException> scrub(String series, int days) {
        List<Run> runs = ownClusterRuns(series);
        return runs.isEmpty() || isReadOnly()
                ? List.of()
                : volumeRepositories()
                        .scrub(
                                runs.stream()
                                        .flatMap(run -> run.volumes().stream())
                                        .toList(),
                                days,
                                runs.getLast().started(),
                                clock.instant());
    }

    /** Returns the password with which plain restic opens the repositories of all volumes. It never changes. */
    public String resticPassword() {
        return volumeRepositories().password();
    }

    private VolumeRepositories volumeRepositories() {
        return new VolumeRepositories(blobStore, derivedKeys);
    }

    /** Repairs damaged runs. Those that remain damaged lose their verification, and those that are whole regain it. */
    public void assessDamage() {
        damageAssessor().assess("");
    }

    /** Like {@link #assessDamage()}, for one series. */
    public void assessDamage(String series) {
        damageAssessor().assess(storageIdFactory.seriesPrefix(series));
    }

    private DamageAssessor damageAssessor() {
        return new DamageAssessor(blobStore, catalog, volumeRepositories(), this::openRun, this::packRepairer, clock);
    }

    private PackRepairer packRepairer(RunStorageId run) {
        return new PackRepairer(blobStore, derivedKeys, catalog, run);
    }

    /** Writes and deletes a test file. */
    public WriteProbe probeWriteAccess() {
        return retentionLocks().probe();
    }

    /**
     * Returns whether the store would keep any part of the run from being deleted. Call this only for a run that is to be
     * deleted, because it tries that with redundant files.
     */
    public boolean isRetentionLocked(RunId id) {
        try {
            requireDeletable(id);
            return false;
        } catch (RepositoryException e) {
            if (e.reason() != Reason.Denied) {
                throw e;
            }
            return true;
        }
    }

    private void requireDeletable(RunId id) {
        for (RunStorageId storageId : catalog.listStorageIds(storageIdFactory.runPrefix(id))) {
            retentionLocks().requireNoLock(id, storageId);
            retentionLocks().rehearseDeletion(storageId);
        }
    }

    private RetentionLocks retentionLocks() {
        return new RetentionLocks(blobStore, catalog, clock);
    }

    /** Returns whether the store keeps the file of a replaced key as a noncurrent version. */
    public boolean keepsReplacedKeys() {
        return blobStore.list(RepositoryPrefixes.KEYS_PREFIX).stream()
                .anyMatch(file -> blobStore.protection(file.name()) instanceof Protection.Versioned);
    }

    /** Returns the total size of the blob store's contents. */
    public long storedBytes() {
        return blobStore.list("").stream().mapToLong(BlobStore.BlobInfo::size).sum();
    }

    /** Adds a key that can open the repository. */
    public void addKey(KeyEncryptionKey key) {
        keyFiles.addKey(key, derivedKeys);
    }

    /** Replaces a key. One of the two opens the repository at all times, and an interrupted call can be repeated. */
    public void rotateKey(KeyEncryptionKey previous, KeyEncryptionKey next) {
        keyFiles.rotate(previous, next, derivedKeys);
    }

    /** Revokes all keys except this one. */
    public void removeOtherKeys(KeyEncryptionKey key) {
        keyFiles.removeAllExcept(key);
    }

    @Override
    public void close() {
        blobStore.close();
    }

    private RunStorageId requireStorageId(RunId id) {
        return catalog.listStorageIds(storageIdFactory.runPrefix(id)).stream()
                .findFirst()
                .orElseThrow(() -> runNotFound(id));
    }

    private static RepositoryException runNotFound(RunId id) {
        return new RepositoryException(
                Reason.Missing, "run " + id + " not found in the location; see davit backup list");
    }
}
