package io.davit.etcd.member;

import com.google.protobuf.ByteString;
import io.davit.etcd.member.EtcdException.Reason;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Tells of every change in an etcd cluster from a revision on, as one member sees them. One thread may read it. */
public final class Watch implements AutoCloseable {

    private static final ByteString EVERYTHING = ByteString.copyFrom(new byte[1]);

    /** Asks for responses no larger than etcd's {@code --max-request-bytes}. Otherwise one has up to 1,000 revisions, which may be gigabytes. */
    private static final int REQUEST_FRAGMENT = 8;

    /** {@code WatchResponse.fragment}. jetcd's messages declare neither field. */
    private static final int RESPONSE_FRAGMENT = 7;

    private static final int MAX_RESPONSE_BYTES = 48 << 20;

    private final Member member;
    private final ClientCall<WatchRequest, WatchResponse> call;

    /** No more than one answer is under way: whoever reads slowly is sent nothing more. */
    private final BlockingQueue<Heard> heard = new LinkedBlockingQueue<>();

    private sealed interface Heard {
        record Answer(WatchResponse response) implements Heard {}

        record End(Status status) implements Heard {}
    }

    Watch(Member member, Channel channel, long revision) {
        this.member = member;
        this.call = channel.newCall(
                WatchGrpc.getWatchMethod(), member.options().withMaxInboundMessageSize(MAX_RESPONSE_BYTES));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(WatchResponse message) {
                        heard.add(new Heard.Answer(message));
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        heard.add(new Heard.End(status));
                    }
                },
                new Metadata());
        call.request(1);
        var everything = WatchCreateRequest.newBuilder()
                .setKey(EVERYTHING)
                .setRangeEnd(EVERYTHING)
                .setStartRevision(revision)
                .setUnknownFields(Member.flag(REQUEST_FRAGMENT));
        call.sendMessage(WatchRequest.newBuilder().setCreateRequest(everything).build());
    }

    /** Returns whether the next response continues this one, possibly within the same revision. */
    public static boolean isFragment(WatchResponse response) {
        return response.getUnknownFields()
                .getField(RESPONSE_FRAGMENT)
                .getVarintList()
                .contains(1L);
    }

    /** Asks up to which revision everything was told. The answer has no events. */
    public void askForProgress() {
        call.sendMessage(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
    }

    /**
     * The next answer; empty if none comes in time.
     *
     * @throws EtcdException if there will be no more: with the reason {@code Compacted}, some changes are gone for good
     */
    public Optional<WatchResponse> next(Duration patience) throws InterruptedException {
        return switch (heard.poll(patience.toMillis(), TimeUnit.MILLISECONDS)) {
            case null -> Optional.empty();
            case Heard.End end -> throw member.failure(end.status());
            case Heard.Answer answer -> {
                call.request(1);
                yield Optional.of(checked(answer.response()));
            }
        };
    }

    private WatchResponse checked(WatchResponse answer) {
        if (answer.getCompactRevision() != 0) {
            throw new EtcdException(
                    Reason.Compacted,
                    "etcd at %s has compacted revision %d, so earlier changes are no longer available"
                            .formatted(member.endpoint(), answer.getCompactRevision()));
        }
        if (answer.getCanceled()) {
            throw new EtcdException(
                    Reason.Refused,
                    "etcd at %s canceled the watch: %s".formatted(member.endpoint(), answer.getCancelReason()));
        }
        return answer;
    }

    @Override
    public void close() {
        call.cancel("watch closed", null);
    }
}
