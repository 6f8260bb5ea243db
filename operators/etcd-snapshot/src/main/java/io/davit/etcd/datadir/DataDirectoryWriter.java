package io.davit.etcd.datadir;

import io.davit.etcd.change.ChangeSet;
import io.davit.etcd.datadir.DataDirProto.Lease;
import io.davit.etcd.datadir.InitialCluster.Peer;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcdfile.BoltWriter;
import io.davit.etcdfile.EtcdDatabase;
import io.davit.etcdfile.LatestWrites;
import io.davit.etcdfile.RevisionKey;
import io.davit.model.file.PortableFiles;
import io.davit.model.internal.PrivateDirectories;
import io.davit.model.json.Json;
import io.davit.storage.Archive;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the data directory for one member of a new cluster: the keys of a snapshot with the subsequent changes
 * applied.
 *
 * <p>The revision is bumped and all earlier ones are marked as compacted. Clients that saw later revisions of the lost
 * cluster thus never see them again with different content: their watches fail and they relist. The database holds only
 * what that compaction retains, because etcd would never free the rest, and counts it against its quota.
 */
public final class DataDirectoryWriter {

    private static final String MEMBER_DIRECTORY = "member";
    private static final String KEY_BUCKET = "key";

    private final EtcdDatabase snapshot;
    private final ChangeSet changes;
    private final InitialCluster cluster;
    private final long continuedRevision;
    private final boolean keepsHistory;

    /**
     * @param continuedRevision the revision at which the cluster continues
     */
    public DataDirectoryWriter(
            EtcdDatabase snapshot, ChangeSet changes, InitialCluster cluster, long continuedRevision) {
        this(snapshot, changes, cluster, continuedRevision, false);
    }

    private DataDirectoryWriter(
            EtcdDatabase snapshot,
            ChangeSet changes,
            InitialCluster cluster,
            long continuedRevision,
            boolean keepsHistory) {
        this.snapshot = snapshot;
        this.changes = changes;
        this.cluster = cluster;
        this.continuedRevision = continuedRevision;
        this.keepsHistory = keepsHistory;
    }

    /** Returns a writer that keeps the superseded writes too, because etcd's {@link RevisionHash} covers them. */
    public static DataDirectoryWriter forVerification(
            EtcdDatabase snapshot, ChangeSet changes, InitialCluster cluster) {
        return new DataDirectoryWriter(
                snapshot, changes, cluster, Math.max(snapshot.revision(), changes.lastRevision()), true);
    }

    /**
     * Writes the data directory atomically.
     *
     * @param name the member's name
     * @param directory must not contain a member's data
     */
    public void write(String name, Path directory) throws IOException {
        Peer self = cluster.members().stream()
                .filter(peer -> peer.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new EtcdException(
                        Reason.InvalidCluster,
                        "member '%s' is not in the initial cluster, which has %s"
                                .formatted(
                                        name, String.join(", ", cluster.peers().keySet()))));
        requireEmpty(directory);
        Path memberDirectory = directory.resolve(MEMBER_DIRECTORY);
        PrivateDirectories.createIfAbsent(directory);
        Path part = Files.createTempDirectory(
                directory, MEMBER_DIRECTORY + ".part", PortableFiles.ownerOnlyDirectory(directory));
        try {
            writeAll(self, part);
            Files.move(part, memberDirectory, StandardCopyOption.ATOMIC_MOVE);
            PortableFiles.syncDirectory(directory);
        } finally {
            Archive.delete(part);
        }
    }

    /** Fails if the directory holds a member's data. Lets callers fail early, before reading a large snapshot. */
    public static void requireEmpty(Path directory) {
        Path member = directory.resolve(MEMBER_DIRECTORY);
        if (Files.exists(member)) {
            throw new EtcdException(
                    Reason.NotEmpty,
                    member + " already exists: stop etcd and move it aside, or specify another directory");
        }
    }

    private void writeAll(Peer self, Path member) throws IOException {
        Path snap = Files.createDirectory(member.resolve("snap"));
        Path wal = Files.createDirectory(member.resolve("wal"));
        RaftFiles raft = new RaftFiles(cluster);
        raft.writeLog(wal, self);
        raft.writeSnapshot(snap);
        try (BoltWriter database = new BoltWriter(snap.resolve("db"))) {
            Set<Long> attachedLeases;
            try (BoltWriter.Bucket keys = database.startBucket(KEY_BUCKET)) {
                attachedLeases = writeKeys(keys);
            }
            for (String bucket : snapshot.buckets()) {
                if (!bucket.equals(KEY_BUCKET)) {
                    try (BoltWriter.Bucket copy = database.startBucket(bucket)) {
                        writeBucket(bucket, copy, attachedLeases, raft.lastIndex());
                    }
                }
            }
            database.finish();
        }
        PortableFiles.syncDirectory(snap);
        PortableFiles.syncDirectory(wal);
        PortableFiles.syncDirectory(member);
    }

    /** Writes the keys, and returns the leases of those that were written after the snapshot. */
    private Set<Long> writeKeys(BoltWriter.Bucket keys) throws IOException {
        IntPredicate retained = keepsHistory ? _ -> true : findLatestWrites()::get;
        int[] position = {0};
        snapshot.forEachEntry(KEY_BUCKET, (revision, keyValue) -> {
            // The revision bump of etcdutl leaves an entry without a value, which is not a write.
            if (keyValue.length == 0 ? keepsHistory : retained.test(position[0]++)) {
                keys.put(revision, keyValue);
            }
        });
        Set<Long> leases = new HashSet<>();
        forEachChangeAfterSnapshot(change -> {
            if (retained.test(position[0]++)) {
                keys.put(change.revisionKey().toBytes(), change.keyValue().toByteArray());
                leases.add(KeyValue.parseFrom(change.keyValue()).getLease());
            }
        });
        return leases;
    }

    private BitSet findLatestWrites() throws IOException {
        return LatestWrites.find(visitor -> {
            snapshot.forEachWrite(Long.MAX_VALUE, visitor);
            forEachChangeAfterSnapshot(change -> visitor.visit(
                    KeyValue.parseFrom(change.keyValue()).getKey().toByteArray(),
                    change.revisionKey().deletion()));
        });
    }

    private void forEachChangeAfterSnapshot(ChangeSet.Visitor visitor) throws IOException {
        long last = snapshot.revision();
        changes.forEach(change -> {
            if (change.revision() > last) {
                visitor.visit(change);
            }
        });
    }

    private void writeBucket(String bucket, BoltWriter.Bucket copy, Set<Long> attachedLeases, long index)
            throws IOException {
        switch (bucket) {
            case "meta" -> writeAll(copy, bucketWithOverrides(bucket, metaBucket(index)));
            case "lease" -> writeAll(copy, bucketWithOverrides(bucket, leaseBucket(attachedLeases)));
            case "members" -> writeAll(copy, membersBucket());
            case "members_removed", "alarm" -> {} // These belong to the lost cluster.
            default -> snapshot.forEachEntry(bucket, copy::put);
        }
    }

    /** Returns a map in the database's key order. */
    private static Map<byte[], byte[]> newSortedMap() {
        return new TreeMap<>(Arrays::compareUnsigned);
    }

    private Map<byte[], byte[]> bucketWithOverrides(String bucket, Map<byte[], byte[]> others) throws IOException {
        Map<byte[], byte[]> all = newSortedMap();
        snapshot.forEachEntry(bucket, all::put);
        all.putAll(others);
        return all;
    }

    private static void writeAll(BoltWriter.Bucket bucket, Map<byte[], byte[]> entries) throws IOException {
        for (Map.Entry<byte[], byte[]> entry : entries.entrySet()) {
            bucket.put(entry.getKey(), entry.getValue());
        }
    }

    private Map<byte[], byte[]> metaBucket(long index) {
        byte[] compacted = new RevisionKey(continuedRevision, 0, false).toBytes();
        ObjectNode voters = Json.object();
        cluster.members().forEach(peer -> voters.withArray("voters").add(RaftFiles.toUnsigned(peer.id())));
        Map<byte[], byte[]> meta = newSortedMap();
        meta.put(asciiBytes("consistent_index"), toBytes(index));
        meta.put(asciiBytes("term"), toBytes(RaftFiles.INITIAL_TERM));
        meta.put(asciiBytes("confState"), Json.bytes(voters.put("auto_leave", false)));
        meta.put(asciiBytes("scheduledCompactRev"), compacted);
        meta.put(asciiBytes("finishedCompactRev"), compacted);
        return meta;
    }

    /**
     * Returns the leases to write. Without them, keys whose leases were granted after the snapshot would never expire.
     * Which other leases the change log names depends on how its segments were merged, and so may differ among members.
     */
    private Map<byte[], byte[]> leaseBucket(Set<Long> attachedLeases) {
        Map<byte[], byte[]> leases = newSortedMap();
        changes.leaseTtls().forEach((id, seconds) -> {
            if (attachedLeases.contains(id)) {
                leases.put(
                        toBytes(id),
                        Lease.newBuilder().setId(id).setTtl(seconds).build().toByteArray());
            }
        });
        return leases;
    }

    private Map<byte[], byte[]> membersBucket() {
        Map<byte[], byte[]> members = newSortedMap();
        cluster.members()
                .forEach(peer ->
                        members.put(asciiBytes(Long.toHexString(peer.id())), Json.bytes(RaftFiles.memberJson(peer))));
        return members;
    }

    private static byte[] asciiBytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] toBytes(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }
}
