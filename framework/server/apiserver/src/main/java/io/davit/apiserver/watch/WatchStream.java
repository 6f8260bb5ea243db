package io.davit.apiserver.watch;

import io.davit.apiserver.status.Statuses;
import io.davit.apiserver.threads.Workers;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import io.davit.registry.cache.CacheEvent;
import io.davit.registry.cache.CachedObject;
import io.davit.registry.cache.ObjectCache;
import io.davit.registry.cache.Watcher;
import io.davit.registry.metrics.Metrics;
import io.davit.registry.resource.ServedVersion;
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
 * One watch as a stream of frames, sent only as fast as its reader takes them. A reader that falls behind by more than the log keeps is
 * disconnected, to resume from the last version it has seen: writers never wait for readers. Nothing is done by the thread that asks for more.
 * A few small changes are sent by the event loop of the connection, which saves two hand-overs between threads; all other frames are made by threads
 * of their own.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes">Efficient detection of changes</a>
 */
public final class WatchStream {

    private static final Duration BOOKMARKS = Duration.ofSeconds(60);
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final int BATCH = 64 * 1024;

    /** How much of the log an event loop may turn into frames at a time. */
    private static final int LITTLE = 32 * 1024;

    /** Where frames are made that somebody else may have to convert: nobody waits for those but their own readers. */
    private static final Executor WAITERS = Executors.newVirtualThreadPerTaskExecutor();

    /** Threads that make and hand over the frames that no event loop does. */
    private static final Executor SENDERS = Executors.newFixedThreadPool(
            Runtime.getRuntime().availableProcessors(),
            Thread.ofPlatform().name("watch-", 0).daemon().factory());

    private final ServedVersion served;
    private final String under;
    private final Predicate<CachedObject> selection;
    private final Frames frames;
    private final Start start;
    private final boolean bookmarks;
    private final Duration timeout;
    private final LongAdder sent;
    private Runnable whenBegun = () -> {};
    private volatile ObjectCache.@Nullable Snapshot present;

    /**
     * Where a watch begins.
     *
     * @param initial whether the present objects come first, as ADDED
     * @param after without them: the version already known
     * @param notBefore with them: a version that the present state must have reached
     * @param endMark whether a bookmark says where they end
     */
    public record Start(boolean initial, long after, long notBefore, boolean endMark) {}

    /** @param under the prefix of the keys to watch; {@code selection} is asked about each of their states */
    public WatchStream(
            ServedVersion served,
            String under,
            Predicate<CachedObject> selection,
            Frames frames,
            Start start,
            boolean bookmarks,
            Duration timeout) {
        this.served = served;
        this.under = under;
        this.selection = selection;
        this.frames = frames;
        this.start = start;
        this.bookmarks = bookmarks;
        this.timeout = timeout;
        GroupVersionResource resource = served.definition().resource();
        this.sent = Metrics.WATCH_EVENTS.with(resource.group(), resource.version(), resource.resource());
    }

    /** Tells when all is sent that was there before: from then on the watch only waits for changes. */
    public WatchStream whenBegun(Runnable listener) {
        whenBegun = listener;
        return this;
    }

    /**
     * Fixes the state that the watch begins with. Answer only then: what a client changes once its watch is answered has to come as a change. A failure is left
     * for the stream to tell.
     */
    public Mono<Void> prepare() {
        if (!start.initial()) {
            return Mono.empty();
        }
        return Mono.fromFuture(() -> CompletableFuture.runAsync(this::list, workers()))
                .onErrorComplete(RuntimeException.class);
    }

    private void list() {
        ObjectCache cache = served.stored().cache();
        if (start.notBefore() <= cache.revision()) {
            present = cache.list(under, null, 0, selection);
        }
    }

    private Executor workers() {
        return served.stored().isCached() ? Workers.SHORT : Workers.LONG;
    }

    /** Frame by frame. */
    public Flux<byte[]> frames() {
        return Flux.from(subscriber -> new Running(subscriber, 1, null).begin());
    }

    /**
     * As many frames together as are ready, up to some size.
     *
     * @param eventLoop that of the reader's connection; null when there is none
     */
    public Flux<byte[]> batches(@Nullable ScheduledExecutorService eventLoop) {
        return Flux.from(subscriber -> new Running(subscriber, BATCH, eventLoop).begin());
    }

    /** The stream while it runs. Signals are serialised by the work-in-progress counter. */
    private final class Running implements Subscription {

        private final Subscriber<? super byte[]> subscriber;
        private final int batch;
        private final @Nullable ScheduledExecutorService eventLoop;
        private final Runnable sendLittle = this::sendLittle;
        private final AtomicLong requested = new AtomicLong();
        /** At work from the beginning: changes and requests that come while the stream opens are seen when it is open. */
        private final AtomicInteger working = new AtomicInteger(1);

        private Iterator<CachedObject> initial = Collections.emptyIterator();
        private @Nullable Long endMark;
        private byte @Nullable [] error;
        private final Disposable.Composite timers = reactor.core.Disposables.composite();
        private volatile @Nullable Watcher watcher;
        /** Until all is sent that comes before changes. */
        private volatile boolean beginning = true;

        private volatile boolean cancelled;
        private volatile boolean timedOut;
        private volatile boolean bookmarkDue;
        private boolean last;

        private final SendRate rate = new SendRate(System.nanoTime());

        /** Whether the last batch was full: waiting would then only slow the stream down. */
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
            ObjectCache cache;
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

        private void open(ObjectCache cache) {
            try {
                if (start.initial()) {
                    ObjectCache.Snapshot listed = present;
                    present = null;
                    ObjectCache.Start begun = listed == null
                            ? cache.listAndWatch(under, selection, this::wake)
                            : new ObjectCache.Start(listed, cache.watch(listed.revision(), this::wake));
                    watcher = begun.watcher();
                    if (served.waits()) {
                        // converted together, and remembered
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

        /** An error event is the last of a stream. */
        private void fail(ApiException refusal) {
            error = frames.error(refusal);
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
            Watcher open = watcher;
            if (beginning || bookmarkDue || open == null || open.isOver() || open.hasNext()) {
                wake();
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
            end();
        }

        /** Called by whoever writes or has taken something, who must not be held up: the sending is left to another thread. */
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
                var _ = Schedulers.parallel().schedule(this::handOver, wait, TimeUnit.NANOSECONDS);
            }
        }

        private void onEventLoop(ScheduledExecutorService loop, long wait) {
            try {
                if (wait == 0) {
                    loop.execute(sendLittle);
                } else {
                    var _ = loop.schedule(sendLittle, wait, TimeUnit.NANOSECONDS);
                }
            } catch (RejectedExecutionException stopped) {
                cancel();
            }
        }

        private void sendLittle() {
            int missed = working.get();
            Watcher open = watcher;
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
            Watcher open = watcher;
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

        /** A change that cannot be shown ends the stream with the reason. */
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
                return frames.error(Statuses.refusal(e));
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
            Watcher open = watcher;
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
                return frames.bookmark(open.revision(), false);
            }
            return null;
        }

        /** What comes before all changes: the present objects one by one, the mark at their end, or why there is nothing to watch. */
        private byte @Nullable [] firstFrame() {
            if (initial.hasNext()) {
                return frames.event("ADDED", initial.next());
            }
            Long initialEnd = endMark;
            if (initialEnd != null) {
                endMark = null;
                return frames.bookmark(initialEnd, true);
            }
            byte[] next = error;
            error = null;
            return next;
        }

        /** What the change means to this watch: an object may enter or leave its selection. */
        private byte @Nullable [] frame(CacheEvent event) {
            CachedObject now = event.object();
            CachedObject before = event.previous();
            boolean wanted = now != null && selection.test(now);
            boolean had = before != null && selection.test(before);
            if (now != null && wanted) {
                return frames.event(had ? "MODIFIED" : "ADDED", now, event);
            }
            CachedObject gone = had ? event.gone() : null;
            return gone == null ? null : frames.event("DELETED", gone, event);
        }

        /** Lets go of everything: a stream that its client has yet to finish reading must not hold the changes since. */
        private void end() {
            timers.dispose();
            Watcher open = watcher;
            if (open != null) {
                open.close();
                watcher = null;
            }
            initial = Collections.emptyIterator();
        }

        private ApiException tooLarge(ObjectCache cache) {
            return new ApiException(
                    Reason.TIMEOUT,
                    "Timeout: Too large resource version: " + start.notBefore() + ", current: " + cache.revision(),
                    Details.NONE
                            .withCauses(List.of(new Cause("ResourceVersionTooLarge", "Too large resource version", "")))
                            .withRetryAfter(1));
        }
    }
}
