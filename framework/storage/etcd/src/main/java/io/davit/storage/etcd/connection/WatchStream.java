package io.davit.storage.etcd.connection;

import com.google.protobuf.ByteString;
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
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One watch of a range of keys, at one member. It ends when that member fails, or loses its leader.
 *
 * @see <a href="https://etcd.io/docs/v3.6/learning/api/#watch-streams">Watch streams</a>
 */
public final class WatchStream implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final Member member;
    private final Listener listener;
    private @Nullable ClientCallStreamObserver<WatchRequest> requests;
    private volatile boolean closed;
    private boolean asksSafely;

    private WatchStream(Member member, Listener listener) {
        this.member = member;
        this.listener = listener;
    }

    /** Is told by one thread at a time. */
    public interface Listener {

        /**
         * @param events the next ones, with all of each revision; empty when only the revision moved on
         * @param reached the revision up to which these are all
         */
        void told(List<Event> events, long reached);

        /** Nothing more follows. */
        void ended(StoreException cause);
    }

    /**
     * Watches the keys from {@code begin} to before {@code end}.
     *
     * @param after the last revision already known
     * @throws StoreException when the member does not answer
     */
    public static WatchStream open(Member member, ByteString begin, ByteString end, long after, Listener listener) {
        WatchStream stream = new WatchStream(member, listener);
        try {
            stream.asksSafely = Release.of(member.version(PATIENCE)).tellsProgressInOrder();
        } catch (StatusRuntimeException e) {
            throw Failure.of(e).explain(member.url(), e, false);
        }
        stream.start(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(begin)
                        .setRangeEnd(end)
                        .setStartRevision(after + 1)
                        .setPrevKv(true)
                        .setProgressNotify(true))
                .build());
        return stream;
    }

    public Member member() {
        return member;
    }

    /**
     * Asks how far the watch is, which the listener is then told; false when this member would tell too early.
     *
     * @throws StoreException when the watch has just ended
     */
    public boolean askProgress() {
        if (asksSafely && !closed) {
            send(WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build());
        }
        return asksSafely;
    }

    private synchronized void send(WatchRequest request) {
        try {
            Objects.requireNonNull(requests).onNext(request);
        } catch (IllegalStateException e) {
            // The connection has failed meanwhile, which ends the call before the listener is told.
            throw UnavailableException.unreachable("etcd at " + member.url() + " ended the watch", e);
        }
    }

    private void start(WatchRequest request) {
        ClientCalls.asyncBidiStreamingCall(
                member.requiringLeader().newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT), new Answers());
        send(request);
    }

    @Override
    public void close() {
        closed = true;
        synchronized (this) {
            Objects.requireNonNull(requests).cancel("no longer needed", null);
        }
    }

    private final class Answers implements ClientResponseObserver<WatchRequest, WatchResponse> {

        @Override
        public void beforeStart(ClientCallStreamObserver<WatchRequest> stream) {
            requests = stream;
        }

        @Override
        public void onNext(WatchResponse answer) {
            if (closed) {
                return;
            }
            if (answer.getCanceled()) {
                end(cancelled(answer));
                return;
            }
            if (!answer.getCreated()) {
                List<Event> events = answer.getEventsList();
                // The header's revision may be ahead of events that are yet to come.
                long reached = events.isEmpty()
                        ? answer.getHeader().getRevision()
                        : events.getLast().getKv().getModRevision();
                listener.told(events, reached);
            }
        }

        @Override
        public void onError(Throwable failure) {
            StoreException cause = failure instanceof StatusRuntimeException refusal
                    ? Failure.of(refusal).explain(member.url(), refusal, false)
                    : new StoreException("the watch of etcd ended: " + failure.getMessage(), failure);
            end(cause);
        }

        @Override
        public void onCompleted() {
            end(new StoreException("etcd at " + member.url() + " ended the watch"));
        }

        private void end(StoreException cause) {
            if (!closed) {
                close();
                listener.ended(cause);
            }
        }
    }

    private StoreException cancelled(WatchResponse answer) {
        return answer.getCompactRevision() > 0
                ? new RevisionRefusedException(true, new StoreException(answer.getCancelReason()))
                : new StoreException("etcd at " + member.url() + " ended the watch: " + answer.getCancelReason());
    }
}
