package io.davit.etcdfile;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads a file written by {@code etcdctl snapshot save}, or the database of a stopped etcd member, a few kilobytes at a
 * time.
 *
 * <p>Methods throw a {@link DamagedException} if the data they need is corrupt, whereas {@link #verify} reports all
 * corruption. Not thread-safe.
 */
public final class EtcdDatabase implements Closeable {

    private final SnapshotFile file;

    private EtcdDatabase(SnapshotFile file) {
        this.file = file;
    }

    /**
     * @throws IOException if the file cannot be opened; its content is not checked yet
     */
    public static EtcdDatabase open(Path file) throws IOException {
        return new EtcdDatabase(SnapshotFile.open(file));
    }

    /** Returns etcd's revision at the time of the snapshot. */
    public long revision() {
        RevisionCursor revisionCursor = new RevisionCursor(new PageTraversal(file));
        return Math.max(revisionCursor.seekToLast() ? revisionCursor.revision() : 1, compactedRevision());
    }

    /** Returns the revision before which history has been compacted, or 0 if there was no compaction. */
    public long compactedRevision() {
        return RevisionCursor.readCompactedRevision(new PageTraversal(file));
    }

    /** Returns all problems of the snapshot; empty if it can be restored. */
    public List<Finding> verify() {
        return new SnapshotVerifier(file).verify();
    }

    /** Returns the latest value of a key; empty if the key does not exist. */
    public Optional<KeyValue> get(String key) {
        return get(key, 0);
    }

    /**
     * Returns the value of a key at a revision.
     *
     * @param revision the revision to read at; 0 for the latest
     * @throws IllegalArgumentException if the revision has been compacted or does not exist yet
     */
    public Optional<KeyValue> get(String key, long revision) {
        byte[] keyBytes = key.getBytes(StandardCharsets.UTF_8);
        long until = resolveRevision(revision);
        KeyValue keyValue = null;
        RevisionCursor revisionCursor = new RevisionCursor(new PageTraversal(file));
        while (revisionCursor.next() && revisionCursor.revision() <= until) {
            KeyValue write = revisionCursor.read();
            if (Arrays.equals(write.rawKey(), keyBytes)) {
                keyValue = revisionCursor.isDeletion() ? null : write;
            }
        }
        return Optional.ofNullable(keyValue);
    }

    /**
     * Lists the keys that start with {@code prefix}, in byte order. Values are read lazily; each key takes about 200
     * bytes of memory.
     *
     * @param revision the revision to read at; 0 for the latest
     * @throws IllegalArgumentException if the revision has been compacted or does not exist yet
     */
    public List<KeyValue> list(String prefix, long revision) {
        return list(key -> key.startsWith(prefix), revision);
    }

    /** Lists the keys that match a predicate. Other keys take no memory. */
    public List<KeyValue> list(Predicate<String> keyFilter, long revision) {
        long until = resolveRevision(revision);
        Map<String, KeyValue> live = new HashMap<>();
        RevisionCursor revisionCursor = new RevisionCursor(new PageTraversal(file));
        while (revisionCursor.next() && revisionCursor.revision() <= until) {
            KeyValue write = revisionCursor.read();
            if (keyFilter.test(write.key())) {
                // ISO 8859-1 maps each byte to one character, so binary keys are preserved.
                String name = new String(write.rawKey(), StandardCharsets.ISO_8859_1);
                if (revisionCursor.isDeletion()) {
                    live.remove(name);
                } else {
                    live.put(name, write);
                }
            }
        }
        List<KeyValue> sorted = new ArrayList<>(live.values());
        sorted.sort((a, b) -> Arrays.compareUnsigned(a.rawKey(), b.rawKey()));
        return sorted;
    }

    /**
     * Finds the last write of each key that existed at a revision, which are the writes that compaction retains. Heap
     * use is bounded for any number of keys.
     *
     * @return their zero-based positions among the entries of the {@code key} bucket that have a value
     */
    public BitSet findLatestWritesAt(long revision) {
        return findLatestWritesAt(revision, new KeyVersionTable());
    }

    BitSet findLatestWritesAt(long revision, KeyVersionTable states) {
        return LatestWrites.find(visitor -> forEachWrite(revision, visitor), states);
    }

    /** Visits the entries of the {@code key} bucket that have a value, up to a revision. */
    public void forEachWrite(long revision, LatestWrites.Visitor visitor) {
        RevisionCursor revisionCursor = new RevisionCursor(new PageTraversal(file));
        while (revisionCursor.next() && revisionCursor.revision() <= revision) {
            visitor.visit(revisionCursor.read().rawKey(), revisionCursor.isDeletion());
        }
    }

    /** Returns the size of the current values that have no lease. Compaction, defragmentation and expiry do not change it. */
    public long permanentValueBytes() {
        BitSet current = findLatestWritesAt(Long.MAX_VALUE);
        long bytes = 0;
        RevisionCursor revisionCursor = new RevisionCursor(new PageTraversal(file));
        for (int position = 0; revisionCursor.next(); position++) {
            if (current.get(position)) {
                KeyValue write = revisionCursor.read();
                bytes += write.lease() == 0 ? write.valueSize() : 0;
            }
        }
        return bytes;
    }

    /** Returns the leases that were granted and not revoked, ordered by ID. */
    public List<Lease> leases() {
        List<Lease> leases = new ArrayList<>();
        new PageTraversal(file).findBucket("lease").ifPresent(bucket -> {
            while (bucket.nextValue()) {
                leases.add(Lease.read(file, bucket.valueOffset(), bucket.valueSize()));
            }
        });
        return leases;
    }

    /** Returns the names of all buckets, such as {@code key}, {@code lease} and {@code auth}. */
    public List<String> buckets() {
        List<String> names = new ArrayList<>();
        BucketCursor buckets = new PageTraversal(file).openRootBucket();
        while (buckets.next()) {
            names.add(buckets.keyAsString());
        }
        return names;
    }

    /** Receives the raw entries of a bucket. */
    @FunctionalInterface
    public interface EntryConsumer {
        void accept(byte[] key, byte[] value) throws IOException;
    }

    /** Reads the raw entries of a bucket in key order, for rewriting a database. A missing bucket has no entries. */
    public void forEachEntry(String bucket, EntryConsumer entries) throws IOException {
        Optional<BucketCursor> cursor = new PageTraversal(file).findBucket(bucket);
        while (cursor.isPresent() && cursor.get().nextValue()) {
            BucketCursor entry = cursor.get();
            entries.accept(entry.key(), file.readBytes(entry.valueOffset(), (int) entry.valueSize()));
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private long resolveRevision(long revision) {
        if (revision == 0) {
            return Long.MAX_VALUE;
        }
        long newest = revision();
        long oldest = Math.max(1, compactedRevision());
        if (revision < oldest || revision > newest) {
            throw new IllegalArgumentException("revision " + revision + " is not in the snapshot, which has revisions "
                    + oldest + " to " + newest);
        }
        return revision;
    }
}
