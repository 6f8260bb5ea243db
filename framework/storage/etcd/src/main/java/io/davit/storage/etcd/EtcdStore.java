package io.davit.storage.etcd;

import io.davit.model.file.PortableFiles;
import io.davit.storage.Change;
import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.Page;
import io.davit.storage.Scan;
import io.davit.storage.SharedStore;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.Subscription;
import io.davit.storage.UnavailableException;
import io.davit.storage.WatchListener;
import io.davit.storage.etcd.connection.Members;
import io.davit.storage.etcd.connection.SnapshotDownload;
import io.davit.storage.watch.WatchProgress;
import io.davit.storage.watch.Watches;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The etcd engine, which any number of processes can share. Keys and values use the layout that administrators know
 * from Kubernetes.
 *
 * <p>Reads are linearizable. A write is delivered to this process's watches before it returns, unless etcd's event
 * takes longer than {@link #MAX_DELIVERY_WAIT}.
 */
public final class EtcdStore implements Store, SharedStore {

    /** The name of the etcd snapshot file in a {@linkplain #checkpoint(Path) checkpoint}. */
    public static final String SNAPSHOT = "snapshot.db";

    /** The prefix of all object keys in this API, regardless of their prefix in etcd. */
    private static final String STORE_KEY_PREFIX = "/registry/";

    private static final Duration MAX_DELIVERY_WAIT = Duration.ofSeconds(2);
    private static final Duration MAX_WATCH_LAG = Duration.ofSeconds(5);
    private static final long MAX_RECENT_CHANGES_BYTES =
            Math.max(4L << 20, Runtime.getRuntime().maxMemory() / 64);

    /** The number of empty writes after which they are compacted, so that they do not fill etcd. */
    private static final long MAX_BUMPS_PER_COMPACTION = 100_000;

    private final Members etcdClient;
    private final KeySpace keySpace;
    private final KvMapper kvMapper;
    private final WatchProgress watchProgress;
    private final CompactedRevisionTracker compactionTracker;
    private final RecentChanges recentChanges;
    private final Watches watches;
    private final SharedWatch sharedWatch;
    private final EtcdReader reader;
    private final CompletableFuture<StoreException> fatalError = new CompletableFuture<>();

    private volatile @Nullable StoreException closeCause;

    private EtcdStore(Members etcdClient, KeySpace keySpace) {
        this.etcdClient = etcdClient;
        this.keySpace = keySpace;
        this.kvMapper = new KvMapper(keySpace);
        this.watchProgress = new WatchProgress(EtcdReader.fetchLatestRevision(etcdClient, keySpace.prefixKey()));
        this.compactionTracker = new CompactedRevisionTracker(etcdClient, keySpace.prefixKey(), watchProgress);
        this.recentChanges = new RecentChanges(watchProgress.revision(), MAX_RECENT_CHANGES_BYTES);
        ProgressRequester progress = new ProgressRequester(etcdClient, keySpace.prefixKey());
        this.watches = new Watches(
                watchProgress.revision(),
                new EtcdHistory(etcdClient, keySpace, progress, recentChanges, compactionTracker));
        this.sharedWatch =
                new SharedWatch(etcdClient, keySpace, progress, watchProgress, compactionTracker, new EventPublisher());
        this.reader = new EtcdReader(etcdClient, keySpace, watchProgress, compactionTracker, sharedWatch);
    }

    /**
     * Opens the store under the configured prefix of an etcd cluster.
     *
     * @throws StoreException if etcd does not respond or rejects the request
     */
    public static EtcdStore open(EtcdOptions options) {
        return open(options.connect(), keySpaceOf(options));
    }

    private static KeySpace keySpaceOf(EtcdOptions options) {
        return new KeySpace(STORE_KEY_PREFIX, options.prefix() + "/");
    }

    /**
     * Opens the store, waiting for etcd to become available.
     *
     * @param timeout the maximum time to wait
     * @param onWaiting receives the cause, once, if the wait is long
     * @throws StoreException if etcd rejects the request or does not respond in time
     */
    public static EtcdStore open(EtcdOptions options, Duration timeout, Consumer<String> onWaiting) {
        return open(options, options::connect, timeout, onWaiting);
    }

    /** Like {@link #open(EtcdOptions, Duration, Consumer)}, with connections whose certificates are not files. */
    public static EtcdStore open(
            EtcdOptions options, Supplier<Members> connector, Duration timeout, Consumer<String> onWaiting) {
        return SharedStore.openWhenAvailable(() -> open(connector.get(), keySpaceOf(options)), timeout, onWaiting);
    }

    static EtcdStore open(Members members, KeySpace keySpace) {
        EtcdStore store = null;
        try {
            store = new EtcdStore(members, keySpace);
            store.compactionTracker.fetchFromEtcd();
            store.sharedWatch.start();
            return store;
        } catch (RuntimeException e) {
            if (store == null) {
                members.close();
            } else {
                store.close();
            }
            throw e;
        }
    }

    /**
     * Compacts periodically until the result is closed. All servers that share etcd coordinate this, including
     * kube-apiservers.
     *
     * @param retention the minimum time for which history stays readable
     */
    @Override
    public AutoCloseable compactKeeping(Duration retention) {
        return EtcdCompactor.start(etcdClient, compactionTracker, retention);
    }

    /**
     * Registers a callback that runs once if this store was disconnected for so long that etcd compacted changes it had
     * missed. The store then rejects all calls, and state derived from it must be rebuilt.
     */
    @Override
    public void whenLost(Consumer<StoreException> callback) {
        var unused = fatalError.thenAccept(callback);
    }

    /**
     * Advances etcd's revision past this one, such as when clients have seen it in another store. This takes one write
     * per missing revision.
     */
    public void raise(long revision) {
        requireOpen();
        for (long newest = fetchLatestRevision(); newest < revision; newest = fetchLatestRevision()) {
            new RevisionBumper(etcdClient, keySpace.prefixKey())
                    .advanceTo(Math.min(revision, newest + MAX_BUMPS_PER_COMPACTION));
            catchUp();
            compact(revision());
        }
    }

    /** Deletes every key under the prefix atomically. No server may be using them. */
    public void deleteAll() {
        requireOpen();
        KeySpace.Range all = keySpace.fullRange();
        etcdClient.write(
                KVGrpc.getDeleteRangeMethod(),
                DeleteRangeRequest.newBuilder()
                        .setKey(all.rangeStart())
                        .setRangeEnd(all.rangeEnd())
                        .build());
    }

    @Override
    public long revision() {
        requireOpen();
        return watchProgress.revision();
    }

    @Override
    public boolean isShared() {
        return true;
    }

    @Override
    public boolean isDisconnected() {
        return sharedWatch.isDisconnected();
    }

    @Override
    public void catchUp() {
        requireOpen();
        long revision = fetchLatestRevision();
        sharedWatch.expectRevision(revision);
        if (!watchProgress.await(revision, MAX_WATCH_LAG)) {
            throw UnavailableException.late("timed out waiting for the etcd watch to catch up: try again");
        }
        requireOpen();
    }

    @Override
    public long compactedRevision() {
        requireOpen();
        return compactionTracker.revision();
    }

    @Override
    public Optional<Entry> get(String key) {
        requireOpen();
        return reader.get(key);
    }

    @Override
    public Optional<Entry> get(String key, long revision) {
        requireOpen();
        return reader.get(key, revision);
    }

    @Override
    public Page list(String prefix, @Nullable String after, int limit, long revision) {
        requireOpen();
        return reader.list(prefix, after, limit, revision);
    }

    @Override
    public <T> Scan<T> scan(String prefix, Function<Entry, T> mapper) {
        requireOpen();
        return reader.scan(prefix, null, 0, mapper);
    }

    @Override
    public Outcome compareAndSet(String key, long expected, byte @Nullable [] value) {
        watches.requireNotTelling();
        requireOpen();
        if (value == null && expected == 0) {
            return new Outcome.Stale(get(key).orElse(null));
        }
        TxnResponse response = etcdClient.write(
                KVGrpc.getTxnMethod(), KvMapper.buildCompareAndSetTxn(keySpace.toEtcdKey(key), expected, value));
        if (!response.getSucceeded()) {
            ResponseOp read = response.getResponses(0);
            return new Outcome.Stale(
                    kvMapper.firstEntry(read.getResponseRange()).orElse(null));
        }
        long revision = response.getHeader().getRevision();
        if (expected == 0 && value != null) {
            // A new key has no previous value, so the change can be published without etcd's event.
            sharedWatch.deliverLocalWrite(
                    new Change(key, revision, new Entry(key, value.clone(), revision, revision), null));
        }
        if (!watchProgress.await(revision, MAX_DELIVERY_WAIT)) {
            sharedWatch.expectRevision(revision);
        }
        return new Outcome.Committed(revision);
    }

    @Override
    public Subscription watch(String prefix, long revision, WatchListener listener) {
        requireOpen();
        if (revision < compactionTracker.revision()) {
            throw new CompactedException(revision, compactionTracker.revision());
        }
        return watches.start(prefix, revision, listener);
    }

    @Override
    public void compact(long revision) {
        requireOpen();
        compactionTracker.compact(revision);
    }

    @Override
    public void checkpoint(Path directory) {
        requireOpen();
        if (reader.hasKeysOutsidePrefix()) {
            throw new StoreException("this etcd has keys outside this server's prefix, which a"
                    + " snapshot would include: use etcdctl snapshot save instead");
        }
        // The member that serves the snapshot must have applied all acknowledged writes.
        fetchLatestRevision();
        try {
            Path file = Files.createDirectory(directory, PortableFiles.ownerOnlyDirectory(directory))
                    .resolve(SNAPSHOT);
            var responses =
                    etcdClient.stream(MaintenanceGrpc.getSnapshotMethod(), SnapshotRequest.getDefaultInstance());
            SnapshotDownload.save(responses, file, unused -> {}, unused -> {});
        } catch (FileAlreadyExistsException e) {
            throw new StoreException(directory + " already exists: specify a new directory", e);
        } catch (IOException e) {
            throw new StoreException("cannot write the snapshot to " + directory + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        terminate(new StoreException("the store is closed; open it again to go on"));
    }

    private void terminate(StoreException cause) {
        synchronized (etcdClient) {
            if (closeCause != null) {
                return;
            }
            closeCause = cause;
        }
        sharedWatch.close();
        etcdClient.close();
        watches.end(cause);
        watchProgress.markDelivered(Long.MAX_VALUE);
    }

    private long fetchLatestRevision() {
        return EtcdReader.fetchLatestRevision(etcdClient, keySpace.prefixKey());
    }

    private void requireOpen() {
        StoreException cause = closeCause;
        if (cause != null) {
            throw cause;
        }
    }

    /** Publishes etcd's events to the watches of this process. */
    private final class EventPublisher implements SharedWatch.Sink {

        @Override
        public void onChanges(List<Change> changes, long upTo) {
            recentChanges.add(changes);
            watches.publish(changes, upTo, watchProgress::markVisible);
            watchProgress.markDelivered(upTo);
        }

        @Override
        public void onCompacted() {
            StoreException cause = UnavailableException.late(
                    "etcd has compacted revisions that this server missed while it was disconnected: start this server"
                            + " again");
            terminate(cause);
            fatalError.complete(cause);
        }
    }
}
