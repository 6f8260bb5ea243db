package io.davit.storage.embedded;

import io.davit.storage.Change;
import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.FutureRevisionException;
import io.davit.storage.KeyOrder;
import io.davit.storage.Page;
import io.davit.storage.Scan;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Reads entries from the database at a given revision. */
final class RevisionReader {

    /* A key's other versions are adjacent: stepping over a few is cheaper than seeking. */
    private static final int MAX_STEPS_BEFORE_SEEK = 6;

    private final RocksDatabase rocks;
    private final ReadableRevisions revisions;

    RevisionReader(RocksDatabase rocks, ReadableRevisions revisions) {
        this.rocks = rocks;
        this.revisions = revisions;
    }

    Optional<Entry> readLatest(String key) {
        return readLatest(at -> read(key, at));
    }

    /** Returns the entry in exactly this row, without checking that its revision is readable. */
    Optional<Entry> readVersion(byte[] versionKey) {
        return rocks.execute(db -> {
            byte[] value = db.get(versionKey);
            return value == null
                    ? Optional.empty()
                    : Optional.ofNullable(
                            RowFormat.decodeVersion(versionKey, value).entry());
        });
    }

    /** Fills the index with the latest revision of every live key, without checking that it is readable. */
    void populateIndex(RevisionIndex revisionIndex) {
        byte[] start = {RowFormat.VERSION_ROW};
        byte[] kind = new byte[1];
        rocks.iterateWithoutCaching(rows -> {
            rows.seek(start);
            while (rows.isValid() && rows.key()[0] == RowFormat.VERSION_ROW) {
                byte[] row = rows.key();
                rows.value(ByteBuffer.wrap(kind));
                if (kind[0] == RowFormat.ENTRY_TYPE_PUT) {
                    long hash = RevisionIndex.hash(row);
                    revisionIndex.put(
                            hash,
                            revisionIndex.findRevision(hash) == 0
                                    ? RowFormat.versionRevision(row)
                                    : RevisionIndex.UNKNOWN_REVISION);
                }
                skipNewerVersions(rows, row, -1);
            }
            return true;
        });
    }

    Optional<Entry> get(String key, long revision) {
        return readAt(revision, at -> read(key, at));
    }

    Page list(String prefix, @Nullable String after, int limit, long revision) {
        LongFunction<Page> page = at -> readPage(prefix, after, limit, at);
        return revision == 0 ? readLatest(page) : readAt(revision, page);
    }

    <T> Scan<T> scan(String prefix, Function<Entry, T> mapper) {
        return readLatest(at -> {
            List<T> items = new ArrayList<>();
            forEachEntry(prefix, null, 0, at, entry -> items.add(mapper.apply(entry)));
            return new Scan<>(items, at);
        });
    }

    /** Returns the key's latest version at or before {@code at}, without checking that this revision is readable. */
    Optional<Entry> read(String key, long at) {
        byte[] from = RowFormat.versionKey(key, at);
        return rocks.iterate(rows -> {
            rows.seek(from);
            if (!rows.isValid()) {
                return Optional.empty();
            }
            byte[] row = rows.key();
            return RowFormat.hasSameKey(row, from)
                    ? Optional.ofNullable(
                            RowFormat.decodeVersion(row, rows.value()).entry())
                    : Optional.empty();
        });
    }

    void replay(long after, long upTo, Consumer<Change> consumer) {
        rocks.readFromSnapshot((db, at, rows) -> {
            if (revisions.compactedRevision > after) {
                throw new CompactedException(after, revisions.compactedRevision);
            }
            for (rows.seek(RowFormat.logKey(after + 1)); rows.isValid(); rows.next()) {
                byte[] row = rows.key();
                if (!RowFormat.isLogKey(row) || RowFormat.logRevision(row) > upTo) {
                    break;
                }
                consumer.accept(readChange(db, at, RowFormat.decodeLogEntry(row, rows.value())));
            }
            return true;
        });
    }

    private static Change readChange(RocksDB db, ReadOptions at, RowFormat.LogEntry logEntry) throws RocksDBException {
        Entry entry = logEntry.present() ? readVersion(db, at, logEntry.key(), logEntry.revision()) : null;
        Entry previous = logEntry.previousRevision() == 0
                ? null
                : readVersion(db, at, logEntry.key(), logEntry.previousRevision());
        return new Change(logEntry.key(), logEntry.revision(), entry, previous);
    }

    private static @Nullable Entry readVersion(RocksDB db, ReadOptions at, String key, long revision)
            throws RocksDBException {
        byte[] row = RowFormat.versionKey(key, revision);
        byte[] value = db.get(at, row);
        if (value == null) {
            throw new RocksDBException(
                    "revision " + revision + " of " + key + " is in the change log, but its value is missing");
        }
        return RowFormat.decodeVersion(row, value).entry();
    }

    private Page readPage(String prefix, @Nullable String after, int limit, long at) {
        List<Entry> entries = new ArrayList<>();
        long remaining = forEachEntry(prefix, after, limit, at, entries::add);
        return new Page(entries, at, remaining > 0, remaining);
    }

    /** Passes one page to the consumer, or all entries if the limit is 0, and returns the number of remaining keys. */
    private long forEachEntry(String prefix, @Nullable String after, int limit, long at, Consumer<Entry> consumer) {
        byte[] start = RowFormat.versionPrefix(prefix);
        byte[] from = after != null && KeyOrder.BY_UTF8_BYTES.compare(after, prefix) >= 0
                ? RowFormat.upperBoundOf(after)
                : start;
        return rocks.iterate(rows -> {
            int count = 0;
            long bytes = 0;
            long remaining = 0;
            byte[] kind = new byte[1];
            rows.seek(from);
            while (rows.isValid()) {
                byte[] row = rows.key();
                if (!RowFormat.startsWith(row, start)) {
                    break;
                }
                if (RowFormat.versionRevision(row) > at) {
                    skipNewerVersions(rows, row, at);
                    continue;
                }
                if (limit == 0 || (count < limit && bytes < Page.MAX_BYTES)) {
                    Entry entry = RowFormat.decodeVersion(row, rows.value()).entry();
                    if (entry != null) {
                        consumer.accept(entry);
                        count++;
                        bytes += entry.value().length;
                    }
                } else {
                    rows.value(ByteBuffer.wrap(kind));
                    remaining += kind[0] == RowFormat.ENTRY_TYPE_PUT ? 1 : 0;
                }
                skipNewerVersions(rows, row, -1);
            }
            return remaining;
        });
    }

    /** Advances to the first version of the same key at or before {@code at}, or else to the next key. */
    private static void skipNewerVersions(RocksIterator rows, byte[] row, long at) {
        for (int step = 0; step < MAX_STEPS_BEFORE_SEEK; step++) {
            rows.next();
            if (!rows.isValid()) {
                return;
            }
            byte[] next = rows.key();
            if (!RowFormat.hasSameKey(next, row) || RowFormat.versionRevision(next) <= at) {
                return;
            }
        }
        rows.seek(at < 0 ? RowFormat.upperBoundOf(row) : RowFormat.versionKey(row, at));
    }

    /* A compaction may overtake a read. What is compacted beyond the revision that was read may be torn, so it is read again. */
    private <T> T readLatest(LongFunction<T> read) {
        while (true) {
            long at = revisions.visibleRevision;
            T result = read.apply(at);
            if (revisions.compactedRevision <= at) {
                return result;
            }
        }
    }

    private <T> T readAt(long requested, LongFunction<T> read) {
        if (requested > revisions.visibleRevision) {
            throw new FutureRevisionException(requested, revisions.visibleRevision);
        }
        T result = read.apply(requested);
        if (requested <= revisions.compactedRevision) {
            throw new CompactedException(requested, revisions.compactedRevision);
        }
        return result;
    }
}
