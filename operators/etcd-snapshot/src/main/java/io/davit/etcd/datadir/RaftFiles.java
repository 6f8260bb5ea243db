package io.davit.etcd.datadir;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.davit.etcd.datadir.DataDirProto.ConfChange;
import io.davit.etcd.datadir.DataDirProto.ConfState;
import io.davit.etcd.datadir.DataDirProto.Entry;
import io.davit.etcd.datadir.DataDirProto.HardState;
import io.davit.etcd.datadir.DataDirProto.RaftSnapshot;
import io.davit.etcd.datadir.DataDirProto.SnapFile;
import io.davit.etcd.datadir.DataDirProto.SnapshotMetadata;
import io.davit.etcd.datadir.DataDirProto.WalMetadata;
import io.davit.etcd.datadir.DataDirProto.WalRecord;
import io.davit.etcd.datadir.DataDirProto.WalSnapshot;
import io.davit.etcd.datadir.InitialCluster.Peer;
import io.davit.model.internal.AtomicFiles;
import io.davit.model.json.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the Raft state of a new cluster's member: a write-ahead log in which all members join, and a snapshot of the
 * resulting membership.
 *
 * @see <a href="https://github.com/etcd-io/etcd/blob/main/server/storage/wal/encoder.go">the log's format</a>
 */
final class RaftFiles {

    private static final int METADATA_RECORD = 1;
    private static final int ENTRY_RECORD = 2;
    private static final int STATE_RECORD = 3;
    private static final int CHECKSUM_RECORD = 4;
    private static final int SNAPSHOT_RECORD = 5;

    static final long INITIAL_TERM = 1;

    /** The Raft entry type of membership changes ({@code EntryConfChange}). */
    private static final int ENTRY_CONF_CHANGE = 1;

    private static final int CONF_CHANGE_ADD_NODE = 0;
    private static final String ZERO_TIME = "0001-01-01T00:00:00Z";

    private final InitialCluster cluster;
    private final List<Peer> members;

    RaftFiles(InitialCluster cluster) {
        this.cluster = cluster;
        this.members = cluster.members();
    }

    /** Returns the index of the last log entry. */
    long lastIndex() {
        return members.size();
    }

    void writeLog(Path folder, Peer self) throws IOException {
        WalWriter log = new WalWriter();
        log.appendRecord(CHECKSUM_RECORD, ByteString.EMPTY);
        log.appendRecord(
                METADATA_RECORD, WalMetadata.newBuilder().setNodeId(self.id()).setClusterId(cluster.id()));
        log.appendRecord(SNAPSHOT_RECORD, WalSnapshot.newBuilder().setIndex(0).setTerm(0));
        long index = 0;
        for (Peer member : members) {
            index++;
            ByteString join = ConfChange.newBuilder()
                    .setId(0)
                    .setType(CONF_CHANGE_ADD_NODE)
                    .setNodeId(member.id())
                    .setContext(toJsonBytes(memberJson(member)))
                    .build()
                    .toByteString();
            log.appendRecord(
                    ENTRY_RECORD,
                    Entry.newBuilder()
                            .setType(ENTRY_CONF_CHANGE)
                            .setTerm(INITIAL_TERM)
                            .setIndex(index)
                            .setData(join));
        }
        long vote = members.getFirst().id();
        log.appendRecord(
                STATE_RECORD,
                HardState.newBuilder().setTerm(INITIAL_TERM).setVote(vote).setCommit(index));
        log.appendRecord(
                SNAPSHOT_RECORD,
                WalSnapshot.newBuilder().setIndex(index).setTerm(INITIAL_TERM).setConfState(voters()));
        write(folder.resolve("%016x-%016x.wal".formatted(0, 0)), log.bytes.toByteArray());
    }

    /** The log has them too, because etcd 3.7 no longer reads the snapshot file. */
    private ConfState voters() {
        return ConfState.newBuilder()
                .addAllVoters(members.stream().map(Peer::id).toList())
                .build();
    }

    void writeSnapshot(Path folder) throws IOException {
        var metadata = SnapshotMetadata.newBuilder()
                .setIndex(lastIndex())
                .setTerm(INITIAL_TERM)
                .setConfState(voters());
        ByteString snapshot = RaftSnapshot.newBuilder()
                .setData(toJsonBytes(buildV2Store()))
                .setMetadata(metadata)
                .build()
                .toByteString();
        CRC32C checksum = new CRC32C();
        checksum.update(snapshot.asReadOnlyByteBuffer());
        var file = SnapFile.newBuilder().setCrc((int) checksum.getValue()).setData(snapshot);
        write(
                folder.resolve("%016x-%016x.snap".formatted(INITIAL_TERM, lastIndex())),
                file.build().toByteArray());
    }

    /** Returns a member as it is stored in the log and in the database. */
    static ObjectNode memberJson(Peer member) {
        ObjectNode json = Json.object().put("id", toUnsigned(member.id()));
        member.urls().forEach(json.putArray("peerURLs")::add);
        return json.put("name", member.name());
    }

    /** Returns an ID as an unsigned number, as Go writes it. */
    static BigInteger toUnsigned(long id) {
        return new BigInteger(Long.toUnsignedString(id));
    }

    private static ByteString toJsonBytes(ObjectNode node) {
        return ByteString.copyFrom(Json.bytes(node));
    }

    /** Returns the v2 store, from which etcd reads the membership at startup. */
    private ObjectNode buildV2Store() {
        ObjectNode root = directoryNode("/", 0);
        ObjectNode cluster = directoryNode("/0", 0);
        ObjectNode folder = directoryNode("/0/members", 1);
        long index = 0;
        for (Peer member : members) {
            index++;
            String path = "/0/members/" + Long.toHexString(member.id());
            ObjectNode urls = Json.object();
            member.urls().forEach(urls.putArray("peerURLs")::add);
            ObjectNode attributes = storeNode(path + "/raftAttributes", index, Json.text(urls));
            attributes.putNull("Children");
            ObjectNode memberNode = directoryNode(path, index);
            children(memberNode).set("raftAttributes", attributes);
            children(folder).set(Long.toHexString(member.id()), memberNode);
        }
        children(cluster).set("members", folder);
        children(root).set("0", cluster);
        children(root).set("1", directoryNode("/1", 0));
        ObjectNode store = Json.object();
        store.set("Root", root);
        return store.put("CurrentIndex", index).put("CurrentVersion", 2);
    }

    private static ObjectNode directoryNode(String path, long index) {
        ObjectNode folder = storeNode(path, index, "");
        folder.putObject("Children");
        return folder;
    }

    private static ObjectNode children(ObjectNode folder) {
        return (ObjectNode) folder.path("Children");
    }

    private static ObjectNode storeNode(String path, long index, String value) {
        return Json.object()
                .put("Path", path)
                .put("CreatedIndex", index)
                .put("ModifiedIndex", index)
                .put("ExpireTime", ZERO_TIME)
                .put("Value", value);
    }

    private static void write(Path path, byte[] bytes) throws IOException {
        AtomicFiles.createSynced(path, new ByteArrayInputStream(bytes));
    }

    /** Writes WAL records in frames, each with a cumulative checksum and padded to a multiple of eight bytes. */
    private static final class WalWriter {

        private static final int FRAME_SIZE = 8;

        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final CRC32C checksum = new CRC32C();

        void appendRecord(int type, Message.Builder data) {
            appendRecord(type, data.build().toByteString());
        }

        void appendRecord(int type, ByteString data) {
            checksum.update(data.asReadOnlyByteBuffer());
            var header = WalRecord.newBuilder().setType(type).setCrc((int) checksum.getValue());
            byte[] record =
                    (data.isEmpty() ? header : header.setData(data)).build().toByteArray();
            int padding = (FRAME_SIZE - record.length % FRAME_SIZE) % FRAME_SIZE;
            // The highest byte holds the padding length.
            long frame = record.length | (padding == 0 ? 0 : (0x80L | padding) << 56);
            bytes.writeBytes(ByteBuffer.allocate(FRAME_SIZE)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putLong(frame)
                    .array());
            bytes.writeBytes(record);
            bytes.writeBytes(new byte[padding]);
        }
    }
}
