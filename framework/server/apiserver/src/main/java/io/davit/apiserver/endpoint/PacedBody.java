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
 * A body that is sent only as fast as its client reads it. Reactor Netty asks for a hundred pieces ahead, whatever their size, and
 * keeps them in memory for a client that has stopped.
 *
 * <p>Never more than {@link #WINDOW} bytes are on their way, and the next piece is asked for when the last one has been handed over. After
 * each window the event loop turns to its other connections. A client that takes nothing at all for a while loses its connection, or its stream
 * of one.
 */
final class PacedBody extends Mono<Void> {

    private static final Logger LOG = LoggerFactory.getLogger(PacedBody.class);

    private static final int WINDOW = 128 * 1024;
    private static final int SLICE = 64 * 1024;
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ApiRequest request;
    private final Channel channel;
    private final Publisher<byte[]> pieces;
    private final Duration patience;

    private PacedBody(ApiRequest request, Channel channel, Publisher<byte[]> pieces, Duration patience) {
        this.request = request;
        this.channel = channel;
        this.pieces = pieces;
        this.patience = patience;
    }

    /** Sends the head, which must be complete, and then the pieces. */
    static Mono<Void> send(ApiRequest request, HttpServerResponse response, Publisher<byte[]> pieces) {
        return response.then().then(new PacedBody(request, ((Connection) response).channel(), pieces, PATIENCE));
    }

    @Override
    public void subscribe(CoreSubscriber<? super Void> whole) {
        pieces.subscribe(new Sending(whole));
    }

    /** All state belongs to the event loop. */
    @SuppressWarnings("FutureReturnValueIgnored") // what is scheduled or closed here tells nobody else
    private final class Sending implements CoreSubscriber<byte[]>, Subscription {

        private final CoreSubscriber<? super Void> whole;
        private final @Nullable StreamShare share =
                request.info().verb().equals("watch") ? StreamShare.of(channel) : null;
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

        /** There is nothing to ask for but the end. */
        @Override
        public void request(long n) {}

        @Override
        public void cancel() {
            over = true;
            source.cancel();
        }

        @Override
        public void onNext(byte[] next) {
            // a source that answers at once would keep the event loop from its other connections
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

        /** As much of the piece as the window lets through. */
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

        /** How many more bytes may be on their way. */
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

        /** After others had their turn; later, when there is no room and nothing under way whose end would tell that there is. */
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

        /** From when the client has to read before anything goes on. */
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
            // not by way of TLS, which would wait to say goodbye
            ChannelHandlerContext nearest = channel.pipeline().firstContext();
            if (nearest != null) {
                nearest.close();
            }
        }
    }
}
