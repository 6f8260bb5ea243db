package io.davit.storage.etcd.connection;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.davit.storage.StoreException;
import io.davit.storage.UnavailableException;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A watch of a key range on one member. It ends if that member fails or loses its leader.
 *
 * @see <a href="https://etcd.io/docs/v3.6/learning/api/#watch-streams">Watch streams</a>
 */
public final class WatchStream implements AutoCloseable {

    private static final Duration VERSION_REQUEST_TIMEOUT = Duration.ofSeconds(2);

    /** jetcd's messages lack the fields named {@code fragment}. Without them, a response has up to 1,000 revisions of any size. */
    private static final UnknownFieldSet REQUEST_FRAGMENTS = UnknownFieldSet.newBuilder()
            .addField(8, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
            .build();

    private static final int RESPONSE_FRAGMENT_FIELD = 7;

    private final Member member;
    private final Listener listener;
    private @Nullable ClientCallStreamObserver<WatchRequest> requestObserver;
    private volatile boolean closed;
    private boolean supportsProgressRequests;

    private WatchStream(Member member, Listener listener) {
        this.member = member;
        this.listener = listener;
    }

    /** Receives the watch's events, never concurrently. */
    public interface Listener {

        /**
         * @param events the next events, never splitting a revision; empty for a progress notification
         * @param reached the revision up to which all events have been delivered
         */
        void told(List<Event> events, long reached);

        /** Reports that the watch has ended. No further calls follow. */
        void ended(StoreException cause);
    }

    /**
     * Watches the keys from {@code start}, inclusive, to {@code end}, exclusive.
     *
     * @param after the last revision that the caller knows
     * @throws StoreException if the member does not respond
     */
    public static WatchStream open(Member member, ByteString start, ByteString end, long after, Listener listener) {
        WatchStream stream = new WatchStream(member, listener);
        try {
            stream.supportsProgressRequests = EtcdVersion.parse(member.fetchVersion(VERSION_REQUEST_TIMEOUT))
                    .hasReliableProgressNotify();
        } catch (StatusRuntimeException e) {
            throw EtcdErrorKind.classify(e).toStoreException(member.url(), e, false);
        }
        stream.start(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(start)
                        .setRangeEnd(end)
                        .setStartRevision(after + 1)
                        .setPrevKv(true)
                        .setUnknownFields(REQUEST_FRAGMENTS)
                        .setProgressNotify(true))
                .build());
        return stream;
    }

    public Member member() {
        return member;
    }

    /**
     * Requests a progress notification for the listener; returns false if this member's version could send it too
     * early.
     *
     * @throws StoreException if the watch has just ended
     */
    public boolean askProgress() {
        if (supportsProgressRequests && !closed) {
            send(WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build());
        }
        return supportsProgressRequests;
    }

    private synchronized void send(WatchRequest request) {
        try {
            Objects.requireNonNull(requestObserver).onNext(request);
        } catch (IllegalStateException e) {
            // The connection has just failed, which ends the call before the listener is notified.
            throw UnavailableException.unreachable("etcd at " + member.url() + " closed the watch", e);
        }
    }

    private void start(WatchRequest request) {
        ClientCalls.asyncBidiStreamingCall(
                member.requiringLeader().newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT),
                new ResponseListener());
        send(request);
    }

    @Override
    public void close() {
        closed = true;
        synchronized (this) {
            Objects.requireNonNull(requestObserver).cancel("no longer needed", null);
        }
    }

    private final class ResponseListener implements ClientResponseObserver<WatchRequest, WatchResponse> {

        /** The events of a revision that may continue in the next fragment. */
        private List<Event> incomplete = List.of();

        @Override
        public void beforeStart(ClientCallStreamObserver<WatchRequest> stream) {
            requestObserver = stream;
        }

        @Override
        public void onNext(WatchResponse response) {
            if (closed) {
                return;
            }
            if (response.getCanceled()) {
                terminate(cancellationError(response));
                return;
            }
            if (!response.getCreated()) {
                deliver(response);
            }
        }

        private void deliver(WatchResponse response) {
            if (response.getEventsCount() == 0) {
                listener.told(List.of(), response.getHeader().getRevision());
                return;
            }
            List<Event> events = new ArrayList<>(incomplete);
            events.addAll(response.getEventsList());
            long last = events.getLast().getKv().getModRevision();
            int complete = response.getUnknownFields().hasField(RESPONSE_FRAGMENT_FIELD)
                    ? (int) events.stream()
                            .filter(event -> event.getKv().getModRevision() < last)
                            .count()
                    : events.size();
            incomplete = List.copyOf(events.subList(complete, events.size()));
            if (complete > 0) {
                // The header's revision may be ahead of events that have not been sent yet.
                listener.told(
                        events.subList(0, complete),
                        events.get(complete - 1).getKv().getModRevision());
            }
        }

        @Override
        public void onError(Throwable failure) {
            StoreException cause = failure instanceof StatusRuntimeException rejection
                    ? EtcdErrorKind.classify(rejection).toStoreException(member.url(), rejection, false)
                    : new StoreException("the etcd watch failed: " + failure.getMessage(), failure);
            terminate(cause);
        }

        @Override
        public void onCompleted() {
            terminate(new StoreException("etcd at " + member.url() + " closed the watch"));
        }

        private void terminate(StoreException cause) {
            if (!closed) {
                close();
                listener.ended(cause);
            }
        }
    }

    private StoreException cancellationError(WatchResponse response) {
        return response.getCompactRevision() > 0
                ? new RevisionRefusedException(true, new StoreException(response.getCancelReason()))
                : new StoreException("etcd at " + member.url() + " closed the watch: " + response.getCancelReason());
    }
}
