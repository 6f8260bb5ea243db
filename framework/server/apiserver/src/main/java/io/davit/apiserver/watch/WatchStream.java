package io.davit.apiserver.watch;

import io.davit.apiserver.status.Statuses;
import io.davit.apiserver.threads.Workers;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import io.davit.registry.metrics.Metrics;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CacheEvent;
import io.davit.registry.watchcache.CacheWatcher;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.WatchCache;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Streams the frames of one watch with backpressure. Writers never wait for readers: a reader that falls behind the
 * change log is disconnected, and resumes from its last resourceVersion. No work runs on the thread that requests more.
 * A few small changes are sent from the connection's event loop, which saves two thread handoffs; all other frames are
 * encoded on separate threads.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes">Efficient
 *     detection of changes</a>
 */
public final class WatchStream {

    private static final Duration BOOKMARKS = Duration.ofSeconds(60);
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final int BATCH = 64 * 1024;

    /** The maximum number of log bytes that an event loop encodes at a time. */
    private static final int LITTLE = 32 * 1024;

    /** Encodes frames that may block on a conversion webhook, so that only their own readers are delayed. */
    private static final Executor WAITERS = Executors.newVirtualThreadPerTaskExecutor();

    /** Encodes and sends the frames that are not handled on an event loop. */
    private static final Executor SENDERS = Executors.newFixedThreadPool(
            Runtime.getRuntime().availableProcessors(),
            Thread.ofPlatform().name("watch-", 0).daemon().factory());

    private final ServedVersion served;
    private final String under;
    private final Predicate<CachedObject> selection;
    private final WatchEncoder watchEncoder;
    private final Start start;
    private final boolean bookmarks;
    private final Duration timeout;
    private final LongAdder sent;
    private Runnable whenBegun = () -> {};
    private volatile WatchCache.@Nullable Snapshot present;

    /**
     * The starting point of a watch.
     *
     * @param initial whether existing objects are sent first, as ADDED events
     * @param after without initial events, the revision that the client already has
     * @param notBefore with initial events, the minimum revision of the initial state
     * @param endMark whether a bookmark marks the end of the initial events
     */
    public record Start(boolean initial, long after, long notBefore, boolean endMark) {}

    /**
     * @param under the key prefix to watch; {@code selection} filters each object state under it
     */
    public WatchStream(
            ServedVersion served,
            String under,
            Predicate<CachedObject> selection,
            WatchEncoder watchEncoder,
            Start start,
            boolean bookmarks,
            Duration timeout) {
        this.served = served;
        this.under = under;
        this.selection = selection;
        this.watchEncoder = watchEncoder;
        this.start = start;
        this.bookmarks = bookmarks;
        this.timeout = timeout;
        GroupVersionResource resource = served.definition().resource();
        this.sent = Metrics.WATCH_EVENTS.with(resource.group(), resource.version(), resource.resource());
    }

    /** Registers a listener that runs once the initial events are sent. */
    public WatchStream whenBegun(Runnable listener) {
        whenBegun = listener;
        return this;
    }

    /**
     * Captures the initial state. The response must not start earlier, because any change that the client makes after
     * that must arrive as an event. Failures are reported through the stream.
     */
    public Mono<Void> prepare() {
        if (!start.initial()) {
            return Mono.empty();
        }
        return Mono.fromFuture(() -> CompletableFuture.runAsync(this::list, workers()))
                .onErrorComplete(RuntimeException.class);
    }

    private void list() {
        WatchCache cache = served.stored().cache();
        if (start.notBefore() <= cache.revision()) {
            present = cache.list(under, null, 0, selection);
        }
    }

    private Executor workers() {
        return served.stored().isCached() ? Workers.SHORT : Workers.LONG;
    }

    /** Emits one frame at a time. */
    public Flux<byte[]> frames() {
        return Flux.from(subscriber -> new Running(subscriber, 1, null).begin());
    }

    /**
     * Emits all available frames in batches of bounded size.
     *
     * @param eventLoop the event loop of the reader's connection, or null
     */
    public Flux<byte[]> batches(@Nullable ScheduledExecutorService eventLoop) {
        return Flux.from(subscriber -> new Running(subscriber, BATCH, eventLoop).begin());
    }

    /** The active subscription. Signals are serialized by the work-in-progress counter. */
    private final class Running implements Subscription {

        private final Subscriber<? super byte[]> subscriber;
        private final int batch;
        private final @Nullable ScheduledExecutorService eventLoop;
        private final Runnable sendLittle = this::sendLittle;
        private final AtomicLong requested = new AtomicLong();
        /** Starts at 1, so that changes and demand that arrive while the stream opens are handled afterwards. */
        private final AtomicInteger working = new AtomicInteger(1);

        private Iterator<CachedObject> initial = Collections.emptyIterator();
        private @Nullable Long endMark;
        private byte @Nullable [] error;
        private final Disposable.Composite timers = reactor.core.Disposables.composite();
        private volatile @Nullable CacheWatcher watcher;
        /** True until the initial events are sent. */
        private volatile boolean beginning = true;

        private volatile boolean cancelled;
        private volatile boolean timedOut;
        private volatile boolean bookmarkDue;
        private boolean last;

        private final FlushRateLimiter rate = new FlushRateLimiter(System.nanoTime());

        /** Whether the last batch was full, in which case a delay would only slow the stream down. */
        private boolean backlog;

        Running(Subscriber<? super byte[]> subscriber, int batch, @Nullable ScheduledExecutorService eventLoop) {
            this.eventLoop = eventLoop;
            this.subscriber = subscriber;
            this.batch = batch;
        }

        void begin() {
            subscriber.onSubscribe(this);
            workers().execute(this::open);
        }

        private void open() {
            WatchCache cache;
            try {
                cache = served.stored().cache();
            } catch (RuntimeException e) {
                fail(Statuses.refusal(e));
                return;
            }
            if (start.initial() && start.notBefore() > cache.revision()) {
                WAITERS.execute(() -> {
                    if (cache.await(start.notBefore(), PATIENCE)) {
                        open(cache);
                    } else {
                        fail(tooLarge(cache));
                    }
                });
            } else if (served.waits()) {
                WAITERS.execute(() -> open(cache));
            } else {
                open(cache);
            }
        }

        private void open(WatchCache cache) {
            try {
                if (start.initial()) {
                    WatchCache.Snapshot listed = present;
                    present = null;
                    WatchCache.Start begun = listed == null
                            ? cache.listAndWatch(under, selection, this::wake)
                            : new WatchCache.Start(listed, cache.watch(listed.revision(), this::wake));
                    watcher = begun.watcher();
                    if (served.waits()) {
                        // converts the objects in one batch and caches the results
                        served.bytes(begun.state().objects());
                    }
                    initial = begun.state().objects().iterator();
                    if (start.endMark()) {
                        endMark = begun.state().revision();
                    }
                } else {
                    watcher = cache.watch(start.after(), this::wake);
                }
            } catch (RuntimeException e) {
                fail(Statuses.refusal(e));
                return;
            }
            timers.add(Schedulers.parallel().schedule(this::timeOut, timeout.toMillis(), TimeUnit.MILLISECONDS));
            if (bookmarks) {
                timers.add(Schedulers.parallel()
                        .schedulePeriodically(
                                this::bookmark, BOOKMARKS.toMillis(), BOOKMARKS.toMillis(), TimeUnit.MILLISECONDS));
            }
            goOn();
            if (cancelled) {
                end();
            }
        }

        /** Ends the stream with an error event. */
        private void fail(ApiException refusal) {
            error = watchEncoder.error(refusal);
            last = true;
            goOn();
        }

        private void timeOut() {
            timedOut = true;
            wake();
        }

        private void bookmark() {
            bookmarkDue = true;
            wake();
        }

        @Override
        public void request(long n) {
            requested.accumulateAndGet(n, (a, b) -> a + b < 0 ? Long.MAX_VALUE : a + b);
            CacheWatcher open = watcher;
            if (beginning || bookmarkDue || open == null || open.isOver() || open.hasNext()) {
                wake();
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
            end();
        }

        /** Schedules sending on another thread, because the calling writer or reader must not be delayed. */
        private void wake() {
            if (working.getAndIncrement() == 0) {
                dispatch();
            }
        }

        private void dispatch() {
            long wait = backlog ? 0 : rate.take(System.nanoTime());
            if (eventLoop != null && !beginning && !backlog) {
                onEventLoop(eventLoop, wait);
            } else if (wait == 0) {
                handOver();
            } else {
                var unused = Schedulers.parallel().schedule(this::handOver, wait, TimeUnit.NANOSECONDS);
            }
        }

        private void onEventLoop(ScheduledExecutorService loop, long wait) {
            try {
                if (wait == 0) {
                    loop.execute(sendLittle);
                } else {
                    var unused = loop.schedule(sendLittle, wait, TimeUnit.NANOSECONDS);
                }
            } catch (RejectedExecutionException stopped) {
                cancel();
            }
        }

        private void sendLittle() {
            int missed = working.get();
            CacheWatcher open = watcher;
            if (open == null || served.current().waits() || !open.hasAtMost(LITTLE)) {
                handOver();
                return;
            }
            send();
            if (working.addAndGet(-missed) != 0) {
                dispatch();
            }
        }

        private void handOver() {
            (served.current().waits() ? WAITERS : SENDERS).execute(this::goOn);
        }

        private void goOn() {
            int missed = 1;
            do {
                send();
                missed = working.addAndGet(-missed);
            } while (missed != 0);
        }

        private void send() {
            while (!cancelled && requested.get() > 0) {
                byte[] next = nextBatch();
                if (next == null) {
                    break;
                }
                requested.decrementAndGet();
                backlog = next.length >= batch;
                subscriber.onNext(next);
            }
            if (!cancelled && isDone()) {
                cancelled = true;
                end();
                subscriber.onComplete();
            }
        }

        private boolean isDone() {
            CacheWatcher open = watcher;
            if (open != null && open.fellBehind()) {
                return true;
            }
            if (initial.hasNext() || endMark != null || error != null) {
                return false;
            }
            return last || (open != null && (timedOut || (open.isOver() && !open.hasNext())));
        }

        private byte @Nullable [] nextBatch() {
            byte[] first = nextFrame();
            if (first == null || batch == 1) {
                return first;
            }
            byte[] second = first.length < batch ? nextFrame() : null;
            if (second == null) {
                return first;
            }
            List<byte[]> ready = new ArrayList<>();
            ready.add(first);
            int size = first.length;
            for (byte[] next = second; next != null; next = size < batch ? nextFrame() : null) {
                ready.add(next);
                size += next.length;
            }
            ByteBuffer all = ByteBuffer.allocate(size);
            ready.forEach(all::put);
            return all.array();
        }

        /** Returns the next frame. A change that cannot be encoded ends the stream with an error. */
        private byte @Nullable [] nextFrame() {
            try {
                byte[] frame = readFrame();
                if (frame != null) {
                    sent.increment();
                }
                return frame;
            } catch (RuntimeException e) {
                initial = Collections.emptyIterator();
                endMark = null;
                last = true;
                return watchEncoder.error(Statuses.refusal(e));
            }
        }

        private byte @Nullable [] readFrame() {
            byte[] first = firstFrame();
            if (first != null) {
                return first;
            }
            if (beginning) {
                beginning = false;
                whenBegun.run();
            }
            CacheWatcher open = watcher;
            if (last || open == null || open.fellBehind()) {
                return null;
            }
            for (CacheEvent event = open.next(); event != null; event = open.next()) {
                byte[] frame = event.key().startsWith(under) ? frame(event) : null;
                if (frame != null) {
                    return frame;
                }
            }
            if (bookmarkDue) {
                bookmarkDue = false;
                return watchEncoder.bookmark(open.revision(), false);
            }
            return null;
        }

        /**
         * Returns the next initial frame: an existing object, the closing bookmark, or the error that prevents the
         * watch.
         */
        private byte @Nullable [] firstFrame() {
            if (initial.hasNext()) {
                return watchEncoder.event("ADDED", initial.next());
            }
            Long initialEnd = endMark;
            if (initialEnd != null) {
                endMark = null;
                return watchEncoder.bookmark(initialEnd, true);
            }
            byte[] next = error;
            error = null;
            return next;
        }

        /** Encodes a change for this watch, taking into account that an object may enter or leave the selection. */
        private byte @Nullable [] frame(CacheEvent event) {
            CachedObject now = event.object();
            CachedObject before = event.previous();
            boolean wanted = now != null && selection.test(now);
            boolean had = before != null && selection.test(before);
            if (now != null && wanted) {
                return watchEncoder.event(had ? "MODIFIED" : "ADDED", now, event);
            }
            CachedObject gone = had ? event.gone() : null;
            return gone == null ? null : watchEncoder.event("DELETED", gone, event);
        }

        /**
         * Releases all references, so that a stream that its client is still draining does not retain later changes.
         */
        private void end() {
            timers.dispose();
            CacheWatcher open = watcher;
            if (open != null) {
                open.close();
                watcher = null;
            }
            initial = Collections.emptyIterator();
        }

        private ApiException tooLarge(WatchCache cache) {
            return new ApiException(
                    Reason.TIMEOUT,
                    "Timeout: Too large resource version: " + start.notBefore() + ", current: " + cache.revision(),
                    Details.NONE
                            .withCauses(List.of(new Cause("ResourceVersionTooLarge", "Too large resource version", "")))
                            .withRetryAfter(1));
        }
    }
}
