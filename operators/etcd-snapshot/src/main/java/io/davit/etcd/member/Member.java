package io.davit.etcd.member;

import com.google.protobuf.ByteString;
import io.davit.etcd.member.EtcdException.Reason;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.net.URI;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One member, by its client URL: what is asked of it is answered by no other. Failures are {@link EtcdException}s.
 *
 * @see <a href="https://etcd.io/docs/v3.6/dev-guide/api_reference_v3/">etcd's API</a>
 */
public final class Member implements AutoCloseable {

    private static final String MAINTENANCE = "etcdserverpb.Maintenance";
    private static final String CLUSTER = "etcdserverpb.Cluster";
    private static final Duration SOON = Duration.ofSeconds(10);

    /** For what reads or writes the whole database. */
    private static final Duration LONG = Duration.ofMinutes(15);

    private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(20);

    private static final ByteString ANY_KEY = ByteString.copyFrom(new byte[1]);

    private static final int GET = 0;
    private static final int DEACTIVATE = 2;

    private final String endpoint;
    private final ManagedChannel channel;

    /** For questions that a member without a leader must not answer from what it has. */
    private final Channel led;

    private final @Nullable User user;
    private final Token token = new Token();

    private Member(String endpoint, ManagedChannel channel, @Nullable User user) {
        this.endpoint = endpoint;
        this.channel = channel;
        this.user = user;
        this.led = ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(needsLeader()));
    }

    /** @param tls needed for {@code https} */
    public static Member at(String endpoint, @Nullable Tls tls) {
        return at(endpoint, tls, null);
    }

    /** @param user needed if etcd has authentication enabled, unless the certificate names one */
    public static Member at(String endpoint, @Nullable Tls tls, @Nullable User user) {
        URI uri = EtcdUrl.read(endpoint)
                .orElseThrow(() -> new EtcdException(
                        Reason.InvalidEndpoint,
                        "'%s' is not a client URL such as https://10.0.0.1:2379".formatted(endpoint)));
        boolean secured = uri.getScheme().equals("https");
        if (secured && tls == null) {
            throw new EtcdException(
                    Reason.NoCertificates,
                    endpoint + " needs certificates: name a Secret with ca.crt, tls.crt and tls.key");
        }
        ChannelCredentials credentials =
                secured ? Objects.requireNonNull(tls).credentials() : InsecureChannelCredentials.create();
        return new Member(
                endpoint,
                Grpc.newChannelBuilderForAddress(uri.getHost(), uri.getPort(), credentials)
                        .maxInboundMessageSize(Integer.MAX_VALUE)
                        .keepAliveTime(SIGN_OF_LIFE.toSeconds(), TimeUnit.SECONDS)
                        .disableRetry()
                        .build(),
                user);
    }

    private static Metadata needsLeader() {
        Metadata metadata = new Metadata();
        metadata.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        return metadata;
    }

    public String endpoint() {
        return endpoint;
    }

    /**
     * Waits until the member has all that the cluster has agreed on until now.
     *
     * @throws EtcdException with the reason {@code Unavailable} if it is cut off from the others
     */
    public void catchUp() {
        // Reading any key does that, even one that does not exist.
        call(led, "etcdserverpb.KV", "Range", new Message().with(1, ANY_KEY), SOON);
    }

    /** What the member itself knows, even if it is cut off from the others. */
    public MemberStatus status() {
        Message answer = call(MAINTENANCE, "Status", new Message(), SOON);
        Message header = answer.message(1);
        return new MemberStatus(
                header.number(1),
                header.number(2),
                answer.text(2),
                header.number(3),
                answer.number(3),
                answer.number(9),
                answer.number(4),
                answer.texts(8));
    }

    /**
     * The hash of all keys with their history up to a revision.
     *
     * @throws EtcdException with the reason {@code Compacted} if etcd does not know any more
     */
    public Hashed hash(long revision) {
        try {
            return askForHash(revision);
        } catch (EtcdException e) {
            // The present revision has a hash even if it is compacted, but only without its number.
            Hashed present = e.reason() == Reason.Compacted ? askForHash(0) : null;
            if (present == null || present.revision() != revision) {
                throw e;
            }
            return present;
        }
    }

    private Hashed askForHash(long revision) {
        Message answer = call(MAINTENANCE, "HashKV", new Message().with(1, revision), LONG);
        return new Hashed(
                revision == 0 ? answer.message(1).number(3) : revision, answer.number(3), (int) answer.number(2));
    }

    /** The snapshot in parts, as the member sends them; no more than one is in memory. It has all that was written before. */
    public Iterator<ByteString> snapshot() {
        catchUp();
        authenticate();
        Iterator<ByteString> answers = ClientCalls.blockingServerStreamingCall(
                channel,
                Methods.of(MAINTENANCE, "Snapshot", MethodType.SERVER_STREAMING),
                options().withDeadlineAfter(LONG.toMinutes() * 8, TimeUnit.MINUTES),
                ByteString.EMPTY);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return asked(answers::hasNext);
            }

            @Override
            public ByteString next() {
                return Message.read(asked(answers::next)).bytes(3);
            }
        };
    }

    /** Gives back the room that deleted keys have left. The member answers nobody else meanwhile. */
    public void defragment() {
        call(MAINTENANCE, "Defragment", new Message(), LONG);
    }

    public List<Alarm> alarms() {
        return call(MAINTENANCE, "Alarm", new Message().with(1, GET), SOON).messages(2).stream()
                .map(alarm -> new Alarm(alarm.number(1), type(alarm.number(2))))
                .toList();
    }

    private static Alarm.Type type(long number) {
        return number >= 0 && number < Alarm.Type.values().length
                ? Alarm.Type.values()[(int) number]
                : Alarm.Type.CORRUPT;
    }

    public void disarm(Alarm alarm) {
        Message request = new Message()
                .with(1, DEACTIVATE)
                .with(2, alarm.memberId())
                .with(3, alarm.type().ordinal());
        call(MAINTENANCE, "Alarm", request, SOON);
    }

    /** Forgets what was before a revision, and returns when the room is free. */
    public void compact(long revision) {
        call("etcdserverpb.KV", "Compact", new Message().with(1, revision).with(2, 1), LONG);
    }

    /** All members of its cluster, those that are lost among them. */
    public List<ListedMember> members() {
        return call(CLUSTER, "MemberList", new Message().with(1, 1), SOON).messages(2).stream()
                .map(member -> new ListedMember(
                        member.number(1), member.text(2), member.texts(3), member.texts(4), member.isTrue(5)))
                .toList();
    }

    /** Has the cluster forget a member for good. */
    public void remove(ListedMember member) {
        call(CLUSTER, "MemberRemove", new Message().with(1, member.id()), SOON);
    }

    /**
     * Lets a new member in that has no vote yet.
     *
     * @return false while another one has none: etcd takes one at a time
     */
    public boolean addLearner(List<String> peerUrls) {
        Message request = new Message().with(2, 1);
        peerUrls.forEach(url -> request.with(1, ByteString.copyFromUtf8(url)));
        try {
            call(CLUSTER, "MemberAdd", request, SOON);
            return true;
        } catch (EtcdException e) {
            if (String.valueOf(e.getMessage()).contains("too many learner members")) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Gives a learner a vote.
     *
     * @return false as long as it does not have what the others have
     */
    public boolean promote(ListedMember learner) {
        try {
            call(CLUSTER, "MemberPromote", new Message().with(1, learner.id()), SOON);
            return true;
        } catch (EtcdException e) {
            if (e.getCause() instanceof StatusRuntimeException refused
                    && refused.getStatus().getCode() == Status.Code.FAILED_PRECONDITION) {
                return false;
            }
            throw e;
        }
    }

    /** For how long a lease was granted, in seconds; 0 if it is gone. */
    public long grantedTtl(long lease) {
        return call("etcdserverpb.Lease", "LeaseTimeToLive", new Message().with(1, lease), SOON)
                .number(4);
    }

    /** Begins to tell of each change from a revision on. It ends when the member is cut off from the others. */
    public Watch watch(long revision) {
        // Etcd checks the token only when a watch starts.
        authenticate();
        return new Watch(this, led, revision);
    }

    CallOptions options() {
        return CallOptions.DEFAULT.withCallCredentials(token);
    }

    /** Gets a new token, if there is a user. */
    private void authenticate() {
        if (user == null) {
            return;
        }
        Message request = new Message()
                .with(1, ByteString.copyFromUtf8(user.name()))
                .with(2, ByteString.copyFromUtf8(user.password()));
        try {
            token.set(send(led, "etcdserverpb.Auth", "Authenticate", request, CallOptions.DEFAULT, SOON)
                    .text(2));
        } catch (EtcdException e) {
            if (!String.valueOf(e.getMessage()).contains("authentication is not enabled")) {
                throw e;
            }
            token.set("");
        }
    }

    private Message call(String service, String method, Message request, Duration patience) {
        return call(channel, service, method, request, patience);
    }

    private Message call(Channel through, String service, String method, Message request, Duration patience) {
        try {
            return send(through, service, method, request, options(), patience);
        } catch (EtcdException e) {
            if (user == null || e.reason() != Reason.Denied) {
                throw e;
            }
            // There is no token yet, or it has expired. Etcd has not applied the request.
            authenticate();
            return send(through, service, method, request, options(), patience);
        }
    }

    private Message send(
            Channel through, String service, String method, Message request, CallOptions options, Duration patience) {
        return Message.read(asked(() -> ClientCalls.blockingUnaryCall(
                through,
                Methods.of(service, method, MethodType.UNARY),
                options.withDeadlineAfter(patience.toMillis(), TimeUnit.MILLISECONDS),
                request.bytes())));
    }

    private interface Question<T> {
        T ask();
    }

    private <T> T asked(Question<T> question) {
        try {
            return question.ask();
        } catch (StatusRuntimeException e) {
            throw failure(e.getStatus());
        }
    }

    EtcdException failure(Status status) {
        Throwable cause = status.getCause();
        while (cause != null && cause.getCause() != null) {
            cause = cause.getCause();
        }
        String said = cause == null || cause.getMessage() == null ? status.getDescription() : cause.getMessage();
        Reason reason = switch (status.getCode()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED -> Reason.Unavailable;
            case CANCELLED -> Reason.Interrupted;
            case UNAUTHENTICATED, PERMISSION_DENIED -> Reason.Denied;
            case OUT_OF_RANGE -> Reason.Compacted;
            default -> Token.isRejected(status) ? Reason.Denied : Reason.Refused;
        };
        if (reason == Reason.Denied) {
            said += user == null
                    ? "; name a Secret with the username and password of a user that has the role root"
                    : "; check the password of user %s, and that it has the role root".formatted(user);
        }
        return new EtcdException(
                reason,
                "etcd at %s: %s"
                        .formatted(
                                endpoint, said == null ? status.getCode().name().toLowerCase(Locale.ROOT) : said),
                status.asRuntimeException());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
