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
 * <p>At most {@link #MAX_IN_FLIGHT_BYTES} bytes are in flight, and the next chunk is requested only after the previous one is
 * written. After each window the event loop yields to its other connections. If a client reads nothing for too long,
 * its connection or HTTP/2 stream is closed.
 */
final class BackpressuredBody extends Mono<Void> {

    private static final Logger LOG = LoggerFactory.getLogger(BackpressuredBody.class);

    private static final int MAX_IN_FLIGHT_BYTES = 128 * 1024;
    private static final int MAX_WRITE_BYTES = 64 * 1024;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);

    private final ApiRequest request;
    private final Channel channel;
    private final Publisher<byte[]> chunks;
    private final Duration stallTimeout;

    private BackpressuredBody(ApiRequest request, Channel channel, Publisher<byte[]> chunks, Duration stallTimeout) {
        this.request = request;
        this.channel = channel;
        this.chunks = chunks;
        this.stallTimeout = stallTimeout;
    }

    /** Sends the response headers, which must be final, and then the chunks. */
    static Mono<Void> send(ApiRequest request, HttpServerResponse response, Publisher<byte[]> chunks) {
        return response.then()
                .then(new BackpressuredBody(request, ((Connection) response).channel(), chunks, STALL_TIMEOUT));
    }

    @Override
    public void subscribe(CoreSubscriber<? super Void> subscriber) {
        chunks.subscribe(new Sender(subscriber));
    }

    /** All state is confined to the event loop. */
    @SuppressWarnings("FutureReturnValueIgnored") // the futures of scheduled tasks and of close are not needed
    private final class Sender implements CoreSubscriber<byte[]>, Subscription {

        private final CoreSubscriber<? super Void> subscriber;
        private final @Nullable Http2StreamQuota streamQuota =
                request.info().verb().equals("watch") ? Http2StreamQuota.of(channel) : null;
        private Subscription source = Operators.emptySubscription();
        private byte @Nullable [] chunk;
        private int chunkOffset;
        private int inFlightBytes;
        private long lastProgressNanos;
        private boolean chunkRequested;
        private boolean requestingChunk;
        private boolean writing;
        private boolean writeScheduled;
        private boolean stallCheckScheduled;
        private boolean sourceCompleted;
        private volatile boolean finished;

        Sender(CoreSubscriber<? super Void> subscriber) {
            this.subscriber = subscriber;
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            source = subscription;
            subscriber.onSubscribe(this);
            channel.eventLoop().execute(this::resume);
        }

        /** Does nothing, because this publisher only signals completion. */
        @Override
        public void request(long n) {}

        @Override
        public void cancel() {
            finished = true;
            source.cancel();
        }

        @Override
        public void onNext(byte[] next) {
            // a synchronous source would starve the event loop's other connections
            if (channel.eventLoop().inEventLoop() && !requestingChunk) {
                acceptChunk(next);
            } else {
                channel.eventLoop().execute(() -> acceptChunk(next));
            }
        }

        private void acceptChunk(byte[] next) {
            chunk = next;
            chunkOffset = 0;
            chunkRequested = false;
            write();
        }

        @Override
        public void onComplete() {
            channel.eventLoop().execute(() -> {
                sourceCompleted = true;
                resume();
            });
        }

        @Override
        public void onError(Throwable failure) {
            channel.eventLoop().execute(() -> fail(failure));
        }

        /** Writes as much of the chunk as the window allows. */
        private void write() {
            writeScheduled = false;
            byte[] bytes = chunk;
            if (finished || bytes == null) {
                return;
            }
            writing = true;
            for (int available = availableWindow();
                    chunkOffset < bytes.length && available > 0;
                    available = availableWindow()) {
                int length = Math.min(Math.min(MAX_WRITE_BYTES, available), bytes.length - chunkOffset);
                inFlightBytes += length;
                channel.write(Unpooled.wrappedBuffer(bytes, chunkOffset, length))
                        .addListener(written -> onWritten(length, written));
                chunkOffset += length;
            }
            if (chunkOffset == bytes.length) {
                chunk = null;
            }
            channel.flush();
            writing = false;
            resume();
        }

        /** Returns how many more bytes may be in flight. */
        private int availableWindow() {
            return (streamQuota == null
                            ? MAX_IN_FLIGHT_BYTES
                            : Math.min(MAX_IN_FLIGHT_BYTES, streamQuota.availableBytes()))
                    - inFlightBytes;
        }

        private void onWritten(int length, Future<?> written) {
            inFlightBytes -= length;
            lastProgressNanos = System.nanoTime();
            if (!written.isSuccess()) {
                Throwable cause = written.cause();
                fail(cause == null ? new IllegalStateException("not written") : cause);
            } else if (!writing) {
                resume();
            }
        }

        private void resume() {
            if (finished) {
                return;
            }
            if (chunk != null) {
                scheduleWrite();
            } else if (sourceCompleted) {
                if (inFlightBytes == 0) {
                    finished = true;
                    subscriber.onComplete();
                } else {
                    startStallCheck();
                }
            } else if (inFlightBytes >= MAX_IN_FLIGHT_BYTES) {
                startStallCheck();
            } else if (!chunkRequested) {
                chunkRequested = true;
                requestingChunk = true;
                source.request(1);
                requestingChunk = false;
            }
        }

        /**
         * Resumes after yielding the event loop, or after a delay if the window is full and no pending write will
         * signal free capacity.
         */
        private void scheduleWrite() {
            boolean blocked = availableWindow() <= 0;
            if (blocked) {
                startStallCheck();
            }
            if (!writeScheduled && (!blocked || inFlightBytes == 0)) {
                writeScheduled = true;
                channel.eventLoop().schedule(this::write, blocked ? POLL_INTERVAL.toNanos() : 0, TimeUnit.NANOSECONDS);
            }
        }

        private void fail(Throwable failure) {
            if (!finished) {
                finished = true;
                source.cancel();
                subscriber.onError(failure);
            }
        }

        /** Starts the timeout for a client that has stopped reading. */
        private void startStallCheck() {
            if (!stallCheckScheduled) {
                stallCheckScheduled = true;
                lastProgressNanos = System.nanoTime();
                scheduleStallCheck(stallTimeout.toNanos());
            }
        }

        private void scheduleStallCheck(long delayNanos) {
            channel.eventLoop().schedule(this::abortIfStalled, delayNanos, TimeUnit.NANOSECONDS);
        }

        private void abortIfStalled() {
            boolean blocked = chunk == null
                    ? inFlightBytes >= MAX_IN_FLIGHT_BYTES || (sourceCompleted && inFlightBytes > 0)
                    : availableWindow() <= 0;
            if (finished || !blocked) {
                stallCheckScheduled = false;
                return;
            }
            long remainingNanos = stallTimeout.toNanos() - (System.nanoTime() - lastProgressNanos);
            if (remainingNanos > 0) {
                scheduleStallCheck(remainingNanos);
                return;
            }
            RequestMeters.recordTermination(
                    RequestMeters.toVerbLabel(request.info().verb(), false), request.info(), "closed");
            LOG.warn(
                    "closed a connection whose client has stopped reading for {} s verb={} path={}",
                    stallTimeout.toSeconds(),
                    request.info().verb(),
                    request.info().path());
            cancel();
            // bypass the TLS handler, which would wait to send close_notify
            ChannelHandlerContext firstContext = channel.pipeline().firstContext();
            if (firstContext != null) {
                firstContext.close();
            }
        }
    }
}
