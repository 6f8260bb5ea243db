package io.davit.apiserver.endpoint;

import io.davit.apiserver.metrics.RequestMeters;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.netty.Connection;
import reactor.netty.http.server.HttpServerResponse;

/**
 * Sends a response body with byte-based backpressure. Reactor Netty prefetches about a hundred chunks regardless of
 * their size, and holds them in memory for a stalled client.
 *
 * <p>At most {@link #WINDOW} bytes are in flight, and the next chunk is requested only after the previous one is
 * written. After each window the event loop yields to its other connections. If a client reads nothing for too long,
 * its connection or HTTP/2 stream is closed.
 */
final class BackpressuredBody extends Mono<Void> {

    private static final Logger LOG = LoggerFactory.getLogger(BackpressuredBody.class);

    private static final int WINDOW = 128 * 1024;
    private static final int SLICE = 64 * 1024;
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ApiRequest request;
    private final Channel channel;
    private final Publisher<byte[]> pieces;
    private final Duration patience;

    private BackpressuredBody(ApiRequest request, Channel channel, Publisher<byte[]> pieces, Duration patience) {
        this.request = request;
        this.channel = channel;
        this.pieces = pieces;
        this.patience = patience;
    }

    /** Sends the response headers, which must be final, and then the chunks. */
    static Mono<Void> send(ApiRequest request, HttpServerResponse response, Publisher<byte[]> pieces) {
        return response.then()
                .then(new BackpressuredBody(request, ((Connection) response).channel(), pieces, PATIENCE));
    }

    @Override
    public void subscribe(CoreSubscriber<? super Void> whole) {
        pieces.subscribe(new Sending(whole));
    }

    /** All state is confined to the event loop. */
    @SuppressWarnings("FutureReturnValueIgnored") // the futures of scheduled tasks and of close are not needed
    private final class Sending implements CoreSubscriber<byte[]>, Subscription {

        private final CoreSubscriber<? super Void> whole;
        private final @Nullable Http2StreamQuota share =
                request.info().verb().equals("watch") ? Http2StreamQuota.of(channel) : null;
        private Subscription source = Operators.emptySubscription();
        private byte @Nullable [] piece;
        private int sent;
        private int underWay;
        private long progress;
        private boolean asked;
        private boolean asking;
        private boolean writing;
        private boolean due;
        private boolean watched;
        private boolean complete;
        private volatile boolean over;

        Sending(CoreSubscriber<? super Void> whole) {
            this.whole = whole;
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            source = subscription;
            whole.onSubscribe(this);
            channel.eventLoop().execute(this::goOn);
        }

        /** Does nothing, because this publisher only signals completion. */
        @Override
        public void request(long n) {}

        @Override
        public void cancel() {
            over = true;
            source.cancel();
        }

        @Override
        public void onNext(byte[] next) {
            // a synchronous source would starve the event loop's other connections
            if (channel.eventLoop().inEventLoop() && !asking) {
                take(next);
            } else {
                channel.eventLoop().execute(() -> take(next));
            }
        }

        private void take(byte[] next) {
            piece = next;
            sent = 0;
            asked = false;
            write();
        }

        @Override
        public void onComplete() {
            channel.eventLoop().execute(() -> {
                complete = true;
                goOn();
            });
        }

        @Override
        public void onError(Throwable failure) {
            channel.eventLoop().execute(() -> fail(failure));
        }

        /** Writes as much of the chunk as the window allows. */
        private void write() {
            due = false;
            byte[] bytes = piece;
            if (over || bytes == null) {
                return;
            }
            writing = true;
            for (int room = room(); sent < bytes.length && room > 0; room = room()) {
                int length = Math.min(Math.min(SLICE, room), bytes.length - sent);
                underWay += length;
                channel.write(Unpooled.wrappedBuffer(bytes, sent, length))
                        .addListener(written -> written(length, written));
                sent += length;
            }
            if (sent == bytes.length) {
                piece = null;
            }
            channel.flush();
            writing = false;
            goOn();
        }

        /** Returns how many more bytes may be in flight. */
        private int room() {
            return (share == null ? WINDOW : Math.min(WINDOW, share.left())) - underWay;
        }

        private void written(int length, Future<?> written) {
            underWay -= length;
            progress = System.nanoTime();
            if (!written.isSuccess()) {
                Throwable cause = written.cause();
                fail(cause == null ? new IllegalStateException("not written") : cause);
            } else if (!writing) {
                goOn();
            }
        }

        private void goOn() {
            if (over) {
                return;
            }
            if (piece != null) {
                sendRest();
            } else if (complete) {
                if (underWay == 0) {
                    over = true;
                    whole.onComplete();
                } else {
                    watch();
                }
            } else if (underWay >= WINDOW) {
                watch();
            } else if (!asked) {
                asked = true;
                asking = true;
                source.request(1);
                asking = false;
            }
        }

        /**
         * Resumes after yielding the event loop, or after a delay if the window is full and no pending write will
         * signal free capacity.
         */
        private void sendRest() {
            boolean blocked = room() <= 0;
            if (blocked) {
                watch();
            }
            if (!due && (!blocked || underWay == 0)) {
                due = true;
                channel.eventLoop().schedule(this::write, blocked ? POLL.toNanos() : 0, TimeUnit.NANOSECONDS);
            }
        }

        private void fail(Throwable failure) {
            if (!over) {
                over = true;
                source.cancel();
                whole.onError(failure);
            }
        }

        /** Starts the timeout for a client that has stopped reading. */
        private void watch() {
            if (!watched) {
                watched = true;
                progress = System.nanoTime();
                look(patience.toNanos());
            }
        }

        private void look(long in) {
            channel.eventLoop().schedule(this::endIfStopped, in, TimeUnit.NANOSECONDS);
        }

        private void endIfStopped() {
            boolean waits = piece == null ? underWay >= WINDOW || (complete && underWay > 0) : room() <= 0;
            if (over || !waits) {
                watched = false;
                return;
            }
            long left = patience.toNanos() - (System.nanoTime() - progress);
            if (left > 0) {
                look(left);
                return;
            }
            RequestMeters.terminated(RequestMeters.verb(request.info().verb(), false), request.info(), "closed");
            LOG.warn(
                    "closed a connection whose client has stopped reading for {} s verb={} path={}",
                    patience.toSeconds(),
                    request.info().verb(),
                    request.info().path());
            cancel();
            // bypass the TLS handler, which would wait to send close_notify
            ChannelHandlerContext nearest = channel.pipeline().firstContext();
            if (nearest != null) {
                nearest.close();
            }
        }
    }
}
