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

/** A watch on all keys of one etcd member, from a given revision. Only one thread may read it. */
public final class EtcdWatch implements AutoCloseable {

    private static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);

    /**
     * Requests responses no larger than etcd's {@code --max-request-bytes}. Otherwise a response holds up to 1,000
     * revisions, which may be gigabytes.
     */
    private static final int REQUEST_FRAGMENT_FIELD = 8;

    /** {@code WatchResponse.fragment}. jetcd's messages declare neither field. */
    private static final int RESPONSE_FRAGMENT_FIELD = 7;

    private static final int MAX_RESPONSE_BYTES = 48 << 20;

    private final MemberClient member;
    private final ClientCall<WatchRequest, WatchResponse> call;

    /** At most one response is in flight, which applies backpressure when the reader is slow. */
    private final BlockingQueue<StreamEvent> queue = new LinkedBlockingQueue<>();

    private sealed interface StreamEvent {
        record Received(WatchResponse response) implements StreamEvent {}

        record End(Status status) implements StreamEvent {}
    }

    EtcdWatch(MemberClient member, Channel channel, long revision) {
        this.member = member;
        this.call = channel.newCall(
                WatchGrpc.getWatchMethod(), member.callOptions().withMaxInboundMessageSize(MAX_RESPONSE_BYTES));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(WatchResponse message) {
                        queue.add(new StreamEvent.Received(message));
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        queue.add(new StreamEvent.End(status));
                    }
                },
                new Metadata());
        call.request(1);
        var createRequest = WatchCreateRequest.newBuilder()
                .setKey(ALL_KEYS)
                .setRangeEnd(ALL_KEYS)
                .setStartRevision(revision)
                .setUnknownFields(MemberClient.encodeUnknownFieldAsTrue(REQUEST_FRAGMENT_FIELD));
        call.sendMessage(
                WatchRequest.newBuilder().setCreateRequest(createRequest).build());
    }

    /** Returns whether the next response continues this one, possibly within the same revision. */
    public static boolean isFragment(WatchResponse response) {
        return response.getUnknownFields()
                .getField(RESPONSE_FRAGMENT_FIELD)
                .getVarintList()
                .contains(1L);
    }

    /**
     * Requests a progress notification: a response without events that reports the revision up to which all events were
     * sent.
     */
    public void requestProgress() {
        call.sendMessage(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
    }

    /**
     * Returns the next response; empty on timeout.
     *
     * @throws EtcdException if the watch has ended; the reason {@code Compacted} means that changes are permanently
     *     lost
     */
    public Optional<WatchResponse> next(Duration timeout) throws InterruptedException {
        return switch (queue.poll(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            case null -> Optional.empty();
            case StreamEvent.End end -> throw member.toEtcdException(end.status());
            case StreamEvent.Received response -> {
                call.request(1);
                yield Optional.of(validate(response.response()));
            }
        };
    }

    private WatchResponse validate(WatchResponse response) {
        if (response.getCompactRevision() != 0) {
            throw new EtcdException(
                    Reason.Compacted,
                    "etcd at %s has compacted revision %d, so earlier changes are no longer available"
                            .formatted(member.endpoint(), response.getCompactRevision()));
        }
        if (response.getCanceled()) {
            throw new EtcdException(
                    Reason.Refused,
                    "etcd at %s canceled the watch: %s".formatted(member.endpoint(), response.getCancelReason()));
        }
        return response;
    }

    @Override
    public void close() {
        call.cancel("watch closed", null);
    }
}
