package io.davit.snapshot;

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
 * A file that {@code etcdctl snapshot save} wrote, or the database of a member that has stopped. It is read a few kilobytes at a time, however large it is.
 *
 * <p>Methods throw a {@link DamagedException} when what they need is damaged; {@link #verify} tells of all damage instead. One thread may use a snapshot at a
 * time.
 */
public final class EtcdDatabase implements Closeable {

    private final SnapshotFile file;

    private EtcdDatabase(SnapshotFile file) {
        this.file = file;
    }

    /** @throws IOException when the file cannot be opened; what is in it is not looked at yet */
    public static EtcdDatabase open(Path file) throws IOException {
        return new EtcdDatabase(SnapshotFile.open(file));
    }

    /** The revision that etcd was at, taken from the bytes of the snapshot. */
    public long revision() {
        Writes writes = new Writes(new Pages(file));
        return Math.max(writes.last() ? writes.revision() : 1, compactedRevision());
    }

    /** The revision before which history is gone; 0 when nothing was compacted. */
    public long compactedRevision() {
        return Writes.compacted(new Pages(file));
    }

    /** All that is wrong with the snapshot; nothing when it can be restored. */
    public List<Finding> verify() {
        return new Verification(file).findings();
    }

    /** The newest value of a key; empty when there is no such key. */
    public Optional<KeyValue> get(String key) {
        return get(key, 0);
    }

    /**
     * The value of a key as it was at a revision.
     *
     * @param revision 0 for the newest
     * @throws IllegalArgumentException when the revision is compacted or yet to come
     */
    public Optional<KeyValue> get(String key, long revision) {
        byte[] wanted = key.getBytes(StandardCharsets.UTF_8);
        long until = until(revision);
        KeyValue found = null;
        Writes writes = new Writes(new Pages(file));
        while (writes.next() && writes.revision() <= until) {
            KeyValue write = writes.read();
            if (Arrays.equals(write.rawKey(), wanted)) {
                found = writes.isDeletion() ? null : write;
            }
        }
        return Optional.ofNullable(found);
    }

    /**
     * The keys that start with {@code prefix}, in the order of their bytes. Their values are read when they are asked for; a key takes about 200 bytes of memory.
     *
     * @param revision as of this revision; 0 for the newest
     * @throws IllegalArgumentException when the revision is compacted or yet to come
     */
    public List<KeyValue> list(String prefix, long revision) {
        return list(key -> key.startsWith(prefix), revision);
    }

    /** The same for keys that are wanted for any reason. The others take no memory. */
    public List<KeyValue> list(Predicate<String> wanted, long revision) {
        long until = until(revision);
        Map<String, KeyValue> live = new HashMap<>();
        Writes writes = new Writes(new Pages(file));
        while (writes.next() && writes.revision() <= until) {
            KeyValue write = writes.read();
            if (wanted.test(write.key())) {
                // One character for each byte, whatever they mean.
                String name = new String(write.rawKey(), StandardCharsets.ISO_8859_1);
                if (writes.isDeletion()) {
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
     * The last write of each key that existed at a revision: those that compaction keeps. It needs a bounded part of the heap, however many keys there are.
     *
     * @return their positions, from 0, among the entries of the bucket {@code key} that have a value
     */
    public BitSet currentWrites(long revision) {
        return currentWrites(revision, new KeyStates());
    }

    BitSet currentWrites(long revision, KeyStates states) {
        BitSet current = new BitSet();
        do {
            Writes writes = new Writes(new Pages(file));
            for (int position = 0; writes.next() && writes.revision() <= revision; position++) {
                int place = states.find(writes.read().rawKey());
                if (place != KeyStates.OTHER_PASS) {
                    states.set(place, position, writes.isDeletion() ? 0 : 1);
                }
            }
            states.forEachLive(position -> current.set((int) position));
        } while (states.nextPass());
        return current;
    }

    /** The leases that had been granted and not revoked, in the order of their numbers. */
    public List<Lease> leases() {
        List<Lease> leases = new ArrayList<>();
        new Pages(file).bucket("lease").ifPresent(bucket -> {
            while (bucket.nextValue()) {
                leases.add(Lease.read(file, bucket.valueAt(), bucket.valueSize()));
            }
        });
        return leases;
    }

    /** The names of all buckets of the database, such as {@code key}, {@code lease} and {@code auth}. */
    public List<String> buckets() {
        List<String> names = new ArrayList<>();
        Cursor buckets = new Pages(file).buckets();
        while (buckets.next()) {
            names.add(buckets.keyText());
        }
        return names;
    }

    /** Takes the entries of a bucket as they are in the database. */
    @FunctionalInterface
    public interface Entries {
        void entry(byte[] key, byte[] value) throws IOException;
    }

    /** Reads a bucket as it is, in the order of its keys, for whoever writes a database anew. One that is not there has no entries. */
    public void each(String bucket, Entries entries) throws IOException {
        Optional<Cursor> cursor = new Pages(file).bucket(bucket);
        while (cursor.isPresent() && cursor.get().nextValue()) {
            Cursor entry = cursor.get();
            entries.entry(entry.key(), file.bytes(entry.valueAt(), (int) entry.valueSize()));
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private long until(long revision) {
        if (revision == 0) {
            return Long.MAX_VALUE;
        }
        long newest = revision();
        long oldest = Math.max(1, compactedRevision());
        if (revision < oldest || revision > newest) {
            throw new IllegalArgumentException(
                    "revision " + revision + " is not in the snapshot: it has " + oldest + " to " + newest);
        }
        return revision;
    }
}
