package io.davit.storage.etcd;

import com.google.protobuf.ByteString;
import io.davit.await.Await;
import io.davit.storage.UnavailableException;
import io.davit.storage.etcd.connection.Members;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.InsecureChannelCredentials;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** Simulates another client of the same etcd. */
final class RawEtcdClient implements AutoCloseable {

    private final Members members;

    RawEtcdClient(URI... servers) {
        members = Members.at(List.of(servers), InsecureChannelCredentials.create());
    }

    long put(String key, String value) {
        return put(PutRequest.newBuilder(), key, value);
    }

    /** The key is deleted when the lease expires. */
    long putWithLease(int seconds, String key, String value) {
        long lease = members.write(
                        LeaseGrpc.getLeaseGrantMethod(),
                        LeaseGrantRequest.newBuilder().setTTL(seconds).build())
                .getID();
        return put(PutRequest.newBuilder().setLease(lease), key, value);
    }

    private long put(PutRequest.Builder request, String key, String value) {
        return members.write(
                        KVGrpc.getPutMethod(),
                        request.setKey(ByteString.copyFromUtf8(key))
                                .setValue(ByteString.copyFromUtf8(value))
                                .build())
                .getHeader()
                .getRevision();
    }

    /** Deletes the keys in a half-open range, in one revision. */
    long deleteRange(String from, String to) {
        return members.write(
                        KVGrpc.getDeleteRangeMethod(),
                        DeleteRangeRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8(from))
                                .setRangeEnd(ByteString.copyFromUtf8(to))
                                .build())
                .getHeader()
                .getRevision();
    }

    /** Waits until the members have a leader, for a minute at most. */
    void awaitLeader() {
        RangeRequest probeRequest =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("any")).build();
        Await.atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(UnavailableException.class)
                .alias("etcd has a leader")
                .until(() -> members.read(KVGrpc.getRangeMethod(), probeRequest), unused -> true);
    }

    /** Returns whether the connected member is the leader. */
    boolean isLeader() {
        StatusResponse status = members.read(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
        return status.getLeader() == status.getHeader().getMemberId();
    }

    String get(String key) {
        return members.read(
                        KVGrpc.getRangeMethod(),
                        RangeRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8(key))
                                .build())
                .getKvs(0)
                .getValue()
                .toStringUtf8();
    }

    void compact(long revision) {
        var unused = members.write(
                KVGrpc.getCompactMethod(),
                CompactionRequest.newBuilder().setRevision(revision).build());
    }

    @Override
    public void close() {
        members.close();
    }
}
