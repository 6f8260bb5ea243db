package io.davit.etcd.member;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcdfile.EtcdDatabase;
import io.davit.etcdfile.Finding;
import io.davit.grpc.GrpcCalls;
import io.davit.grpc.GrpcChannels;
import io.davit.storage.etcd.connection.SnapshotDownload;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The operator's client of one etcd member, on the connection that the storage engine also uses. It adds password authentication and the maintenance
 * calls, never fails over, and throws {@link EtcdException}s.
 *
 * @see <a href="https://etcd.io/docs/v3.6/dev-guide/api_reference_v3/">etcd's API</a>
 */
public final class MemberClient implements AutoCloseable {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /** The timeout of calls that read or write the entire database. */
    private static final Duration BULK_REQUEST_TIMEOUT = Duration.ofMinutes(15);

    private static final Duration KEEP_ALIVE_TIME = Duration.ofSeconds(20);

    private static final ByteString PLACEHOLDER_KEY = ByteString.copyFrom(new byte[1]);

    /** {@code MemberListRequest.linearizable}, which jetcd's message lacks. */
    private static final int LINEARIZABLE_FIELD_NUMBER = 1;

    private final String endpoint;
    private final io.davit.storage.etcd.connection.Member connection;

    private final @Nullable EtcdUser user;
    private final TokenCredentials tokenCredentials = new TokenCredentials();

    private MemberClient(String endpoint, URI url, ChannelCredentials credentials, @Nullable EtcdUser user) {
        this.endpoint = endpoint;
        this.connection = new io.davit.storage.etcd.connection.Member(
                url, GrpcChannels.openRemote(url, credentials, KEEP_ALIVE_TIME, KEEP_ALIVE_TIME));
        this.user = user;
    }

    /**
     * @param tls required for {@code https}
     */
    public static MemberClient forEndpoint(String endpoint, @Nullable EtcdTls tls) {
        return forEndpoint(endpoint, tls, null);
    }

    /**
     * @param user required if etcd has authentication enabled, unless the client certificate identifies one
     */
    public static MemberClient forEndpoint(String endpoint, @Nullable EtcdTls tls, @Nullable EtcdUser user) {
        URI uri = EtcdUrl.parse(endpoint)
                .orElseThrow(() -> new EtcdException(
                        Reason.InvalidEndpoint,
                        "'%s' is not a client URL such as https://10.0.0.1:2379".formatted(endpoint)));
        boolean secured = uri.getScheme().equals("https");
        if (secured && tls == null) {
            throw new EtcdException(
                    Reason.NoCertificates,
                    endpoint + " needs certificates: specify a Secret with ca.crt, tls.crt and tls.key");
        }
        ChannelCredentials credentials =
                secured ? Objects.requireNonNull(tls).toChannelCredentials() : InsecureChannelCredentials.create();
        return new MemberClient(endpoint, uri, credentials, user);
    }

    public String endpoint() {
        return endpoint;
    }

    /** The revision of a cluster at some moment between a request and its response. */
    public record ClusterRevision(long clusterId, long revision) {}

    /**
     * Waits until the member has applied everything that the cluster has committed so far.
     *
     * @throws EtcdException with the reason {@code Unavailable} if it is partitioned from the other members
     */
    public ClusterRevision awaitLinearizableRead() {
        return readRevision(REQUEST_TIMEOUT);
    }

    /** Like {@link #awaitLinearizableRead}, with another timeout. */
    public ClusterRevision readRevision(Duration timeout) {
        // A linearizable read of any key does that, even if the key does not exist.
        RangeRequest request = RangeRequest.newBuilder().setKey(PLACEHOLDER_KEY).build();
        ResponseHeader header = call(connection.requiringLeader(), KVGrpc.getRangeMethod(), request, timeout)
                .getHeader();
        return new ClusterRevision(header.getClusterId(), header.getRevision());
    }

    /** Returns the member's local status, even if it is partitioned from the others. */
    public MemberStatus status() {
        StatusResponse status =
                call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), REQUEST_TIMEOUT);
        return new MemberStatus(
                status.getHeader().getClusterId(),
                status.getHeader().getMemberId(),
                status.getVersion(),
                status.getHeader().getRevision(),
                status.getDbSize(),
                status.getDbSizeInUse(),
                status.getLeader(),
                List.copyOf(status.getErrorsList()));
    }

    /**
     * Returns the hash of all keys and their history up to a revision.
     *
     * @throws EtcdException with the reason {@code Compacted} if the revision has been compacted
     */
    public KeyValueHash hashKv(long revision) {
        try {
            return requestHash(revision);
        } catch (EtcdException e) {
            if (e.reason() != Reason.Compacted) {
                throw e;
            }
            return hashCurrentKv(revision);
        }
    }

    /**
     * Returns the hash at a compacted revision, which etcd computes only while that is the current one.
     *
     * @throws EtcdException with the reason {@code Compacted} if it no longer is
     */
    public KeyValueHash hashCurrentKv(long revision) {
        KeyValueHash current = requestHash(0);
        if (current.revision() != revision) {
            throw new EtcdException(
                    Reason.Compacted, "etcd at %s has compacted revision %d".formatted(endpoint, revision));
        }
        return current;
    }

    private KeyValueHash requestHash(long revision) {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        HashKVResponse hash = call(MaintenanceGrpc.getHashKVMethod(), request, BULK_REQUEST_TIMEOUT);
        return new KeyValueHash(
                revision == 0 ? hash.getHeader().getRevision() : revision, hash.getCompactRevision(), hash.getHash());
    }

    /**
     * Saves a verified snapshot that includes every write acknowledged before the call.
     *
     * @param progress receives the number of bytes written so far
     */
    public void saveSnapshot(Path file, LongConsumer progress) throws IOException {
        SnapshotDownload.save(streamSnapshot(), file, progress, downloaded -> {
            try (EtcdDatabase snapshot = EtcdDatabase.open(downloaded)) {
                List<Finding> findings = snapshot.verify();
                if (!findings.isEmpty()) {
                    throw new EtcdException(
                            Reason.DamagedSnapshot,
                            "the snapshot from %s is corrupt: %s"
                                    .formatted(endpoint, findings.getFirst().message()));
                }
            }
        });
    }

    Iterator<SnapshotResponse> streamSnapshot() {
        awaitLinearizableRead();
        authenticate();
        return connection.stream(
                MaintenanceGrpc.getSnapshotMethod(),
                SnapshotRequest.getDefaultInstance(),
                callOptions().withDeadlineAfter(BULK_REQUEST_TIMEOUT.toMinutes() * 8, TimeUnit.MINUTES),
                e -> toEtcdException(e.getStatus()));
    }

    /** Reclaims the space left by deleted keys. The member serves no other request in the meantime. */
    public void defragment() {
        call(MaintenanceGrpc.getDefragmentMethod(), DefragmentRequest.getDefaultInstance(), BULK_REQUEST_TIMEOUT);
    }

    public List<Alarm> listAlarms() {
        return call(MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance(), REQUEST_TIMEOUT)
                .getAlarmsList()
                .stream()
                .map(alarm -> new Alarm(alarm.getMemberID(), alarmType(alarm.getAlarmValue())))
                .toList();
    }

    private static Alarm.Type alarmType(int number) {
        return number >= 0 && number < Alarm.Type.values().length ? Alarm.Type.values()[number] : Alarm.Type.CORRUPT;
    }

    public void disarmAlarm(Alarm alarm) {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                .setMemberID(alarm.memberId())
                .setAlarmValue(alarm.type().ordinal())
                .build();
        call(MaintenanceGrpc.getAlarmMethod(), request, REQUEST_TIMEOUT);
    }

    /** Compacts the history before a revision, and returns once the space has been freed. */
    public void compact(long revision) {
        var request = CompactionRequest.newBuilder().setRevision(revision).setPhysical(true);
        call(KVGrpc.getCompactMethod(), request.build(), BULK_REQUEST_TIMEOUT);
    }

    /** Lists all members of the cluster, including lost ones. */
    public List<MemberInfo> listMembers() {
        var request =
                MemberListRequest.newBuilder().setUnknownFields(encodeUnknownFieldAsTrue(LINEARIZABLE_FIELD_NUMBER));
        return call(ClusterGrpc.getMemberListMethod(), request.build(), REQUEST_TIMEOUT).getMembersList().stream()
                .map(member -> new MemberInfo(
                        member.getID(),
                        member.getName(),
                        List.copyOf(member.getPeerURLsList()),
                        List.copyOf(member.getClientURLsList()),
                        member.getIsLearner()))
                .toList();
    }

    /** Removes a member from the cluster permanently. */
    public void removeMember(MemberInfo member) {
        var request = MemberRemoveRequest.newBuilder().setID(member.id());
        call(ClusterGrpc.getMemberRemoveMethod(), request.build(), REQUEST_TIMEOUT);
    }

    /**
     * Adds a learner, which is a non-voting member.
     *
     * @return false if the cluster already has a learner, because etcd allows only one
     */
    public boolean addLearner(List<String> peerUrls) {
        var request = MemberAddRequest.newBuilder().addAllPeerURLs(peerUrls).setIsLearner(true);
        try {
            call(ClusterGrpc.getMemberAddMethod(), request.build(), REQUEST_TIMEOUT);
            return true;
        } catch (EtcdException e) {
            if (String.valueOf(e.getMessage()).contains("too many learner members")) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Promotes a learner to a voting member.
     *
     * @return false if it has not caught up yet
     */
    public boolean promoteLearner(MemberInfo learner) {
        try {
            var request = MemberPromoteRequest.newBuilder().setID(learner.id());
            call(ClusterGrpc.getMemberPromoteMethod(), request.build(), REQUEST_TIMEOUT);
            return true;
        } catch (EtcdException e) {
            if (e.getCause() instanceof StatusRuntimeException rejection
                    && rejection.getStatus().getCode() == Status.Code.FAILED_PRECONDITION) {
                return false;
            }
            throw e;
        }
    }

    /** Returns a lease's granted TTL in seconds; 0 if the lease no longer exists. */
    public long grantedTtlSeconds(long lease) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(lease);
        return call(LeaseGrpc.getLeaseTimeToLiveMethod(), request.build(), REQUEST_TIMEOUT)
                .getGrantedTTL();
    }

    /** Starts a watch of all keys from a revision. It ends if the member is partitioned from the others. */
    public EtcdWatch watch(long revision) {
        // etcd checks the token only when a watch starts.
        authenticate();
        return new EtcdWatch(this, connection.requiringLeader(), revision);
    }

    /** Encodes {@code true} for a field that jetcd's message does not declare. */
    static UnknownFieldSet encodeUnknownFieldAsTrue(int field) {
        return UnknownFieldSet.newBuilder()
                .addField(field, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                .build();
    }

    CallOptions callOptions() {
        return CallOptions.DEFAULT.withCallCredentials(tokenCredentials);
    }

    /** Requests a new token, if a user is configured. */
    private void authenticate() {
        if (user == null) {
            return;
        }
        var request = AuthenticateRequest.newBuilder().setName(user.name()).setPassword(user.password());
        try {
            Channel channel = connection.requiringLeader();
            tokenCredentials.setToken(send(
                            channel,
                            AuthGrpc.getAuthenticateMethod(),
                            request.build(),
                            CallOptions.DEFAULT,
                            REQUEST_TIMEOUT)
                    .getToken());
        } catch (EtcdException e) {
            if (!String.valueOf(e.getMessage()).contains("authentication is not enabled")) {
                throw e;
            }
            tokenCredentials.setToken("");
        }
    }

    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request, Duration timeout) {
        return call(connection.channel(), method, request, timeout);
    }

    private <Q, R> R call(Channel rpcChannel, MethodDescriptor<Q, R> method, Q request, Duration timeout) {
        try {
            return send(rpcChannel, method, request, callOptions(), timeout);
        } catch (EtcdException e) {
            if (user == null || e.reason() != Reason.Denied) {
                throw e;
            }
            // The token is missing or has expired, so etcd has not applied the request.
            authenticate();
            return send(rpcChannel, method, request, callOptions(), timeout);
        }
    }

    private <Q, R> R send(
            Channel rpcChannel, MethodDescriptor<Q, R> method, Q request, CallOptions options, Duration timeout) {
        try {
            return GrpcCalls.call(rpcChannel, method, request, options, timeout);
        } catch (StatusRuntimeException e) {
            throw toEtcdException(e.getStatus());
        }
    }

    EtcdException toEtcdException(Status status) {
        String message = io.davit.storage.etcd.connection.Member.describe(status);
        boolean malformed = status.getCause() instanceof InvalidProtocolBufferException;
        boolean learner = io.davit.storage.etcd.connection.Member.isRejectedByLearner(status);
        Reason reason = switch (status.getCode()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED -> Reason.Unavailable;
            case CANCELLED -> Reason.Interrupted;
            case UNAUTHENTICATED, PERMISSION_DENIED -> Reason.Denied;
            case OUT_OF_RANGE -> Reason.Compacted;
            default ->
                TokenCredentials.isAuthFailure(status)
                        ? Reason.Denied
                        : malformed ? Reason.InvalidAnswer : learner ? Reason.Unavailable : Reason.Refused;
        };
        if (reason == Reason.Denied) {
            message += user == null
                    ? "; specify a Secret with the username and password of a user with the root role"
                    : "; check that user %s has the right password and the root role".formatted(user);
        }
        return new EtcdException(reason, "etcd at %s: %s".formatted(endpoint, message), status.asRuntimeException());
    }

    @Override
    public void close() {
        connection.channel().shutdownNow();
    }
}
