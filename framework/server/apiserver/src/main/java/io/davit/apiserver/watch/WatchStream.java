package io.davit.apiserver.watch;

import io.davit.apiserver.status.Statuses;
import io.davit.apiserver.threads.WorkerPools;
import io.davit.apiserver.transform.ListChunks;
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
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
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
 * <p>BoringSSL, io_uring and bypassing the HTTP encoder each save 10% or less, and are not used.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes">Efficient
 *     detection of changes</a>
 */
public final class WatchStream {

    private static final Duration BOOKMARK_INTERVAL = Duration.ofSeconds(60);
    private static final Duration REVISION_WAIT_TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_BATCH_BYTES = 64 * 1024;

    /** The maximum number of log bytes that an event loop encodes at a time. */
    private static final int MAX_BYTES_ON_EVENT_LOOP = 32 * 1024;

    /** Encodes frames that may block on a conversion webhook, so that only their own readers are delayed. */
    private static final Executor BLOCKING_EXECUTOR = Executors.newVirtualThreadPerTaskExecutor();

    /** Encodes and sends the frames that are not handled on an event loop. */
    private static final Executor SEND_EXECUTOR = Executors.newFixedThreadPool(
            Runtime.getRuntime().availableProcessors(),
            Thread.ofPlatform().name("watch-", 0).daemon().factory());

    private final ServedVersion servedVersion;
    private final String keyPrefix;
    private final Predicate<CachedObject> selection;
    private final WatchEncoder watchEncoder;
    private final StartPosition startPosition;
    private final boolean allowBookmarks;
    private final Duration timeout;
    private final CounterDataPoint sentEventsCounter;
    private Runnable onInitialized = () -> {};
    private @Nullable Executor readerExecutor;
    private volatile WatchCache.@Nullable Snapshot initialState;

    /**
     * The starting point of a watch.
     *
     * @param sendInitialEvents whether existing objects are sent first, as ADDED events
     * @param afterRevision without initial events, the revision that the client already has
     * @param minRevision with initial events, the minimum revision of the initial state
     * @param sendEndBookmark whether a bookmark marks the end of the initial events
     */
    public record StartPosition(
            boolean sendInitialEvents, long afterRevision, long minRevision, boolean sendEndBookmark) {}

    /**
     * @param keyPrefix the key prefix to watch; {@code selection} filters each object state under it
     */
    public WatchStream(
            ServedVersion servedVersion,
            String keyPrefix,
            Predicate<CachedObject> selection,
            WatchEncoder watchEncoder,
            StartPosition startPosition,
            boolean allowBookmarks,
            Duration timeout) {
        this.servedVersion = servedVersion;
        this.keyPrefix = keyPrefix;
        this.selection = selection;
        this.watchEncoder = watchEncoder;
        this.startPosition = startPosition;
        this.allowBookmarks = allowBookmarks;
        this.timeout = timeout;
        GroupVersionResource resource = servedVersion.definition().resource();
        this.sentEventsCounter =
                Metrics.WATCH_EVENTS.withLabels(resource.group(), resource.version(), resource.resource());
    }

    /** Registers a listener that runs once the initial events are sent. */
    public WatchStream onInitialized(Runnable listener) {
        onInitialized = listener;
        return this;
    }

    /** Lets a reader in this process set the pace: the stream runs on its executor, without delays and periodic bookmarks. */
    public void runOn(@Nullable Executor executor) {
        readerExecutor = executor;
    }

    /**
     * Captures the initial state. The response must not start earlier, because any change that the client makes after
     * that must arrive as an event. Failures are reported through the stream.
     */
    public Mono<Void> prepare() {
        if (!startPosition.sendInitialEvents()) {
            return Mono.empty();
        }
        return Mono.fromFuture(() -> CompletableFuture.runAsync(this::captureInitialState, selectExecutor()))
                .onErrorComplete(RuntimeException.class);
    }

    private void captureInitialState() {
        WatchCache cache = servedVersion.storage().cache();
        if (startPosition.minRevision() <= cache.revision()) {
            initialState = cache.list(keyPrefix, null, 0, selection);
        }
    }

    private Executor selectExecutor() {
        return servedVersion.storage().isCached() ? WorkerPools.SHORT_TASK_EXECUTOR : WorkerPools.LONG_TASK_EXECUTOR;
    }

    /** Emits one frame at a time. */
    public Flux<byte[]> frames() {
        return Flux.from(subscriber -> new WatchSubscription(subscriber, 1, null).initialize());
    }

    /**
     * Emits all available frames in batches of bounded size.
     *
     * @param eventLoop the event loop of the reader's connection, or null
     */
    public Flux<byte[]> batches(@Nullable ScheduledExecutorService eventLoop) {
        return Flux.from(subscriber -> new WatchSubscription(subscriber, MAX_BATCH_BYTES, eventLoop).initialize());
    }

    /** The active subscription. Signals are serialized by the work-in-progress counter. */
    private final class WatchSubscription implements Subscription {

        private final Subscriber<? super byte[]> subscriber;
        private final int maxBatchBytes;
        private final @Nullable ScheduledExecutorService eventLoop;
        private final Runnable sendInlineTask = this::sendInline;
        private final AtomicLong requested = new AtomicLong();
        /** Starts at 1, so that changes and demand that arrive while the stream opens are handled afterwards. */
        private final AtomicInteger workInProgress = new AtomicInteger(1);

        private Iterator<CachedObject> initialObjects = Collections.emptyIterator();
        private @Nullable Long endBookmarkRevision;
        private byte @Nullable [] errorFrame;
        private final Disposable.Composite timers = reactor.core.Disposables.composite();
        private volatile @Nullable CacheWatcher watcher;
        /** True until the initial events are sent. */
        private volatile boolean initializing = true;

        private volatile boolean cancelled;
        private volatile boolean timedOut;
        private volatile boolean bookmarkDue;
        private boolean finished;

        private final FlushRateLimiter flushLimiter = new FlushRateLimiter(System.nanoTime());

        /** Whether the last batch was full, in which case a delay would only slow the stream down. */
        private boolean hasBacklog;

        WatchSubscription(
                Subscriber<? super byte[]> subscriber,
                int maxBatchBytes,
                @Nullable ScheduledExecutorService eventLoop) {
            this.eventLoop = eventLoop;
            this.subscriber = subscriber;
            this.maxBatchBytes = maxBatchBytes;
        }

        void initialize() {
            subscriber.onSubscribe(this);
            Objects.requireNonNullElse(readerExecutor, selectExecutor()).execute(this::open);
        }

        private void open() {
            WatchCache cache;
            try {
                cache = servedVersion.storage().cache();
            } catch (RuntimeException e) {
                fail(Statuses.toApiException(e));
                return;
            }
            if (startPosition.sendInitialEvents() && startPosition.minRevision() > cache.revision()) {
                BLOCKING_EXECUTOR.execute(() -> {
                    if (cache.awaitRevision(startPosition.minRevision(), REVISION_WAIT_TIMEOUT)) {
                        open(cache);
                    } else {
                        fail(tooLargeResourceVersion(cache));
                    }
                });
            } else if (servedVersion.mayBlock() && readerExecutor == null) {
                BLOCKING_EXECUTOR.execute(() -> open(cache));
            } else {
                open(cache);
            }
        }

        private void open(WatchCache cache) {
            try {
                if (startPosition.sendInitialEvents()) {
                    WatchCache.Snapshot listed = initialState;
                    initialState = null;
                    WatchCache.ListAndWatch position = listed == null
                            ? cache.listAndWatch(keyPrefix, selection, this::scheduleSend)
                            : new WatchCache.ListAndWatch(listed, cache.watch(listed.revision(), this::scheduleSend));
                    watcher = position.watcher();
                    if (servedVersion.mayBlock()) {
                        // converts the objects in batches and caches the results
                        ListChunks chunks =
                                ListChunks.of(servedVersion, position.state().objects());
                        IntStream.range(0, chunks.count()).forEach(chunks::render);
                    }
                    initialObjects = position.state().objects().iterator();
                    if (startPosition.sendEndBookmark()) {
                        endBookmarkRevision = position.state().revision();
                    }
                } else {
                    watcher = cache.watch(startPosition.afterRevision(), this::scheduleSend);
                }
            } catch (RuntimeException e) {
                fail(Statuses.toApiException(e));
                return;
            }
            timers.add(Schedulers.parallel().schedule(this::timeOut, timeout.toMillis(), TimeUnit.MILLISECONDS));
            if (allowBookmarks && readerExecutor == null) {
                timers.add(Schedulers.parallel()
                        .schedulePeriodically(
                                this::requestBookmark,
                                BOOKMARK_INTERVAL.toMillis(),
                                BOOKMARK_INTERVAL.toMillis(),
                                TimeUnit.MILLISECONDS));
            }
            resume();
            if (cancelled) {
                release();
            }
        }

        /** Ends the stream with an error event. */
        private void fail(ApiException rejection) {
            errorFrame = watchEncoder.encodeError(rejection);
            finished = true;
            resume();
        }

        private void timeOut() {
            timedOut = true;
            scheduleSend();
        }

        private void requestBookmark() {
            bookmarkDue = true;
            scheduleSend();
        }

        @Override
        public void request(long n) {
            requested.accumulateAndGet(n, (a, b) -> a + b < 0 ? Long.MAX_VALUE : a + b);
            CacheWatcher open = watcher;
            if (initializing || bookmarkDue || open == null || open.isTerminated() || open.hasNext()) {
                scheduleSend();
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
            release();
        }

        /** Schedules sending on another thread, because the calling writer or reader must not be delayed. */
        private void scheduleSend() {
            if (workInProgress.getAndIncrement() == 0) {
                dispatch();
            }
        }

        private void dispatch() {
            if (readerExecutor != null) {
                readerExecutor.execute(this::resume);
                return;
            }
            long delayNanos = hasBacklog ? 0 : flushLimiter.reserveDelayNanos(System.nanoTime());
            if (eventLoop != null && !initializing && !hasBacklog) {
                scheduleOnEventLoop(eventLoop, delayNanos);
            } else if (delayNanos == 0) {
                sendOnWorker();
            } else {
                var unused = Schedulers.parallel().schedule(this::sendOnWorker, delayNanos, TimeUnit.NANOSECONDS);
            }
        }

        private void scheduleOnEventLoop(ScheduledExecutorService loop, long delayNanos) {
            try {
                if (delayNanos == 0) {
                    loop.execute(sendInlineTask);
                } else {
                    var unused = loop.schedule(sendInlineTask, delayNanos, TimeUnit.NANOSECONDS);
                }
            } catch (RejectedExecutionException stopped) {
                cancel();
            }
        }

        private void sendInline() {
            int missed = workInProgress.get();
            CacheWatcher open = watcher;
            if (open == null || servedVersion.current().mayBlock() || !open.isBacklogWithin(MAX_BYTES_ON_EVENT_LOOP)) {
                sendOnWorker();
                return;
            }
            send();
            if (workInProgress.addAndGet(-missed) != 0) {
                dispatch();
            }
        }

        private void sendOnWorker() {
            (servedVersion.current().mayBlock() ? BLOCKING_EXECUTOR : SEND_EXECUTOR).execute(this::resume);
        }

        private void resume() {
            int missed = 1;
            do {
                send();
                missed = workInProgress.addAndGet(-missed);
            } while (missed != 0);
        }

        private void send() {
            while (!cancelled && requested.get() > 0) {
                byte[] next = nextBatch();
                if (next == null) {
                    break;
                }
                requested.decrementAndGet();
                hasBacklog = next.length >= maxBatchBytes;
                subscriber.onNext(next);
            }
            if (!cancelled && isDone()) {
                cancelled = true;
                release();
                subscriber.onComplete();
            }
        }

        private boolean isDone() {
            CacheWatcher open = watcher;
            if (open != null && open.fellBehind()) {
                return true;
            }
            if (initialObjects.hasNext() || endBookmarkRevision != null || errorFrame != null) {
                return false;
            }
            return finished || (open != null && (timedOut || (open.isTerminated() && !open.hasNext())));
        }

        private byte @Nullable [] nextBatch() {
            byte[] first = nextFrame();
            if (first == null || maxBatchBytes == 1) {
                return first;
            }
            byte[] second = first.length < maxBatchBytes ? nextFrame() : null;
            if (second == null) {
                return first;
            }
            List<byte[]> ready = new ArrayList<>();
            ready.add(first);
            int size = first.length;
            for (byte[] next = second; next != null; next = size < maxBatchBytes ? nextFrame() : null) {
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
                    sentEventsCounter.inc();
                }
                return frame;
            } catch (RuntimeException e) {
                initialObjects = Collections.emptyIterator();
                endBookmarkRevision = null;
                finished = true;
                return watchEncoder.encodeError(Statuses.toApiException(e));
            }
        }

        private byte @Nullable [] readFrame() {
            byte[] first = nextInitialFrame();
            if (first != null) {
                return first;
            }
            if (initializing) {
                initializing = false;
                onInitialized.run();
            }
            CacheWatcher open = watcher;
            if (finished || open == null || open.fellBehind()) {
                return null;
            }
            for (CacheEvent event = open.next(); event != null; event = open.next()) {
                byte[] frame = event.key().startsWith(keyPrefix) ? encodeFrame(event) : null;
                if (frame != null) {
                    return frame;
                }
            }
            if (bookmarkDue) {
                bookmarkDue = false;
                return watchEncoder.encodeBookmark(open.revision(), false);
            }
            return null;
        }

        /**
         * Returns the next initial frame: an existing object, the closing bookmark, or the error that prevents the
         * watch.
         */
        private byte @Nullable [] nextInitialFrame() {
            if (initialObjects.hasNext()) {
                return watchEncoder.encodeEvent("ADDED", initialObjects.next());
            }
            Long initialEnd = endBookmarkRevision;
            if (initialEnd != null) {
                endBookmarkRevision = null;
                return watchEncoder.encodeBookmark(initialEnd, true);
            }
            byte[] next = errorFrame;
            errorFrame = null;
            return next;
        }

        /** Encodes a change for this watch, taking into account that an object may enter or leave the selection. */
        private byte @Nullable [] encodeFrame(CacheEvent event) {
            CachedObject now = event.object();
            CachedObject before = event.previous();
            boolean matchesNow = now != null && selection.test(now);
            boolean matchedBefore = before != null && selection.test(before);
            if (now != null && matchesNow) {
                return watchEncoder.encodeEvent(matchedBefore ? "MODIFIED" : "ADDED", now, event);
            }
            CachedObject deleted = matchedBefore ? event.deletedObject() : null;
            return deleted == null ? null : watchEncoder.encodeEvent("DELETED", deleted, event);
        }

        /**
         * Releases all references, so that a stream that its client is still draining does not retain later changes.
         */
        private void release() {
            timers.dispose();
            CacheWatcher open = watcher;
            if (open != null) {
                open.close();
                watcher = null;
            }
            initialObjects = Collections.emptyIterator();
        }

        private ApiException tooLargeResourceVersion(WatchCache cache) {
            return new ApiException(
                    Reason.TIMEOUT,
                    "Timeout: Too large resource version: " + startPosition.minRevision() + ", current: "
                            + cache.revision(),
                    Details.NONE
                            .withCauses(List.of(new Cause("ResourceVersionTooLarge", "Too large resource version", "")))
                            .withRetryAfter(1));
        }
    }
}
