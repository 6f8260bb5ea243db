package io.davit.storage.memory;

import io.davit.storage.Change;
import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.FutureRevisionException;
import io.davit.storage.KeyOrder;
import io.davit.storage.Outcome;
import io.davit.storage.Page;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.Subscription;
import io.davit.storage.WatchListener;
import io.davit.storage.watch.Watches;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory engine. It retains every revision until it is compacted, and loses all data when the process exits. If
 * history takes too much of the heap, it compacts the older half automatically.
 *
 * <p>Writes are serialized by one lock, and are delivered to every watch before they return. Reads take no lock, so
 * listeners may read.
 */
public final class MemoryStore implements Store {

    private static final long DEFAULT_MAX_HISTORY_BYTES =
            Math.max(16L << 20, Runtime.getRuntime().maxMemory() / 8);

    private final ReentrantLock lock = new ReentrantLock();
    private final ConcurrentNavigableMap<String, KeyVersions> versionsByKey =
            new ConcurrentSkipListMap<>(KeyOrder.BY_UTF8_BYTES);
    private final ConcurrentNavigableMap<Long, Change> changeLog = new ConcurrentSkipListMap<>();
    private final Watches watches;
    private final long maxHistoryBytes;

    /** The total size in bytes of retained values that have been replaced or deleted. */
    private long historyBytes;

    private volatile long revision;
    private volatile long compactedRevision;
    private volatile boolean closed;

    private MemoryStore(long revision, long compactedRevision, long maxHistoryBytes) {
        this.maxHistoryBytes = maxHistoryBytes;
        this.revision = revision;
        this.compactedRevision = compactedRevision;
        this.watches = new Watches(revision, this::replay);
    }

    /** Creates an empty store at revision 1. */
    public static MemoryStore create() {
        return withHistoryLimit(DEFAULT_MAX_HISTORY_BYTES);
    }

    /**
     * @param limitBytes the maximum total size in bytes of retained replaced values
     */
    static MemoryStore withHistoryLimit(long limitBytes) {
        return new MemoryStore(1, 0, limitBytes);
    }

    /** Returns whether a directory has a checkpoint that {@link #open} reads. */
    public static boolean isCheckpoint(Path directory) {
        return Files.exists(directory.resolve(MemoryCheckpoint.FILE_NAME));
    }

    /** Opens the store that {@link #checkpoint} wrote to this directory. */
    public static MemoryStore open(Path checkpoint) {
        MemoryCheckpoint memoryCheckpoint = MemoryCheckpoint.read(checkpoint);
        MemoryStore store = new MemoryStore(
                memoryCheckpoint.revision(), memoryCheckpoint.compactedRevision(), DEFAULT_MAX_HISTORY_BYTES);
        memoryCheckpoint.baseEntries().forEach(entry -> store.putVersion(entry.key(), entry.modRevision(), entry));
        memoryCheckpoint.log().forEach(change -> {
            store.changeLog.put(change.revision(), change);
            store.putVersion(change.key(), change.revision(), change.entry());
            store.historyBytes += supersededBytes(change);
        });
        return store;
    }

    @Override
    public long revision() {
        requireOpen();
        return revision;
    }

    @Override
    public boolean isInHeap() {
        return true;
    }

    @Override
    public long compactedRevision() {
        requireOpen();
        return compactedRevision;
    }

    @Override
    public Optional<Entry> get(String key) {
        return readLatest(at -> versionsOf(key).entryAt(at));
    }

    @Override
    public Optional<Entry> get(String key, long revision) {
        return readAt(revision, at -> versionsOf(key).entryAt(at));
    }

    @Override
    public Page list(String prefix, @Nullable String after, int limit, long revision) {
        LongFunction<Page> page = at -> readPage(prefix, after, limit, at);
        return revision == 0 ? readLatest(page) : readAt(revision, page);
    }

    @Override
    public Outcome compareAndSet(String key, long expected, byte @Nullable [] value) {
        watches.requireNotTelling();
        lock.lock();
        try {
            requireOpen();
            Entry previous = versionsOf(key).latestEntry();
            long actual = previous == null ? 0 : previous.modRevision();
            if (actual != expected || (previous == null && value == null)) {
                return new Outcome.Stale(previous);
            }
            return new Outcome.Committed(write(key, previous, value));
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Subscription watch(String prefix, long revision, WatchListener listener) {
        requireOpen();
        if (revision < compactedRevision) {
            throw new CompactedException(revision, compactedRevision);
        }
        return watches.start(prefix, revision, listener);
    }

    @Override
    public void compact(long revision) {
        lock.lock();
        try {
            requireOpen();
            if (revision > this.revision) {
                throw new FutureRevisionException(revision, this.revision);
            }
            if (revision > compactedRevision) {
                compactedRevision = revision;
                historyBytes -= changeLog.headMap(revision, true).values().stream()
                        .mapToLong(MemoryStore::supersededBytes)
                        .sum();
                changeLog.headMap(revision, true).clear();
                versionsByKey.replaceAll((key, versions) -> versions.compactedTo(revision));
                versionsByKey.values().removeIf(KeyVersions::isEmpty);
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void checkpoint(Path directory) {
        lock.lock();
        try {
            requireOpen();
            List<Entry> before = new ArrayList<>();
            versionsByKey
                    .values()
                    .forEach(versions -> versions.entryAt(compactedRevision).ifPresent(before::add));
            new MemoryCheckpoint(revision, compactedRevision, before, List.copyOf(changeLog.values())).write(directory);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            if (!closed) {
                closed = true;
                watches.end(closedException());
            }
        } finally {
            lock.unlock();
        }
    }

    private long write(String key, @Nullable Entry previous, byte @Nullable [] value) {
        long next = revision + 1;
        long created = previous == null ? next : previous.createRevision();
        Entry entry = value == null ? null : new Entry(key, value, created, next);
        Change change = new Change(key, next, entry, previous);
        changeLog.put(next, change);
        putVersion(key, next, entry);
        watches.publish(List.of(change), publishedRevision -> revision = publishedRevision);
        historyBytes += supersededBytes(change);
        if (historyBytes > maxHistoryBytes) {
            compactOlderHalf();
        }
        return next;
    }

    private void compactOlderHalf() {
        long older = 0;
        for (Change change : changeLog.values()) {
            older += supersededBytes(change);
            if (older >= historyBytes / 2) {
                compact(Math.min(change.revision(), revision - 1));
                return;
            }
        }
    }

    /** Returns the number of bytes that this change turns into history. */
    private static long supersededBytes(Change change) {
        Entry previous = change.previous();
        return previous == null ? 0 : previous.value().length;
    }

    private void putVersion(String key, long revision, @Nullable Entry entry) {
        versionsByKey.put(key, versionsOf(key).withVersion(revision, entry));
    }

    private Page readPage(String prefix, @Nullable String after, int limit, long at) {
        boolean beyondPrefix = after != null && KeyOrder.BY_UTF8_BYTES.compare(after, prefix) >= 0;
        var candidates = beyondPrefix ? versionsByKey.tailMap(after, false) : versionsByKey.tailMap(prefix, true);
        List<Entry> entries = new ArrayList<>();
        long remaining = 0;
        for (var candidate : candidates.entrySet()) {
            if (!candidate.getKey().startsWith(prefix)) {
                break;
            }
            Optional<Entry> entry = candidate.getValue().entryAt(at);
            if (entry.isEmpty()) {
                continue;
            }
            if (limit == 0 || entries.size() < limit) {
                entries.add(entry.get());
            } else {
                remaining++;
            }
        }
        return new Page(entries, at, remaining > 0, remaining);
    }

    private void replay(long after, long upTo, Consumer<Change> consumer) {
        List<Change> changes =
                List.copyOf(changeLog.subMap(after, false, upTo, true).values());
        if (compactedRevision > after) {
            throw new CompactedException(after, compactedRevision);
        }
        changes.forEach(consumer);
    }

    /* A compaction may overtake a read. What is compacted beyond the revision that was read may be torn, so it is read again. */
    private <T> T readLatest(LongFunction<T> read) {
        while (true) {
            requireOpen();
            long at = revision;
            T result = read.apply(at);
            if (compactedRevision <= at) {
                return result;
            }
        }
    }

    private <T> T readAt(long requested, LongFunction<T> read) {
        requireOpen();
        if (requested > revision) {
            throw new FutureRevisionException(requested, revision);
        }
        T result = read.apply(requested);
        if (requested <= compactedRevision) {
            throw new CompactedException(requested, compactedRevision);
        }
        return result;
    }

    private KeyVersions versionsOf(String key) {
        return versionsByKey.getOrDefault(key, KeyVersions.NONE);
    }

    private void requireOpen() {
        if (closed) {
            throw closedException();
        }
    }

    private static StoreException closedException() {
        return new StoreException("the store is closed");
    }
}
