package io.davit.test.fault;

import io.davit.model.internal.ApiTransport;
import io.davit.operator.cache.Key;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A fault-injecting proxy between an operator process and the API server, which works with any client library.
 *
 * <p>After the process crashes, its requests are not forwarded and get no response. The next process gets a new proxy.
 */
public final class ApiProxy implements AutoCloseable {

    /** The name suffix of the Secret that encrypts an operator's external state. It belongs to the installation, not to a run. */
    public static final String STATE_KEY = "-state-key";

    /** How long the operator must be inactive before delayed watch events are released. */
    private static final Duration EVENT_RELEASE_DELAY = Duration.ofMillis(40);

    /** The same for an operator that is busy, which may be slow or may be waiting for those events. */
    private static final Duration MAX_EVENT_RELEASE_DELAY = Duration.ofSeconds(1);

    /** How long events are delayed at most, because an operator that polls while it waits for them is never inactive. */
    private static final Duration MAX_SUSPENSION = Duration.ofSeconds(3);

    /** How long the operator must be inactive to count as idle. */
    private static final Duration IDLE_THRESHOLD = Duration.ofMillis(8);

    /** A slower response indicates a JVM pause, and does not predict the next one. */
    private static final Duration MAX_LATENCY = Duration.ofMillis(100);

    private final FaultInjector faults;
    private final ApiTransport transport;
    private final HttpEndpoint endpoint;
    private final AtomicInteger inFlightRequestCount = new AtomicInteger();
    private final AtomicBoolean delaysEvents = new AtomicBoolean();
    private volatile long lastActivityNanos = System.nanoTime();
    private volatile long latencyNanos;

    /**
     * @param testNamespace the run's namespace
     */
    public ApiProxy(ApiServer server, String testNamespace, FaultPlan plan, RunObserver observer) {
        this.faults = new FaultInjector(server, testNamespace, plan, observer);
        this.transport = new TimedTransport(faults::serves, faults::send);
        this.endpoint = new HttpEndpoint(transport);
    }

    /** Switches to another run in the same namespace. Call only while the operator is idle. */
    public void follow(FaultPlan plan, RunObserver observer) {
        faults.follow(plan, observer);
    }

    /** Returns the way into this proxy that bypasses the network. Internal API. */
    public ApiTransport transport() {
        return transport;
    }

    /** Returns the way from the same process to one of its targets. Internal API. */
    public ApiTransport transportTo(String target, ApiServer server) {
        return new TimedTransport(server::servesLocally, request -> faults.sendToTarget(target, server, request));
    }

    /** Returns the URL that the operator uses as its API server. */
    public String url() {
        return endpoint.url();
    }

    /** Returns the operator's bearer token for the proxy. */
    public String token() {
        return endpoint.token();
    }

    /**
     * Returns whether the operator has no request in flight and no events are held back.
     *
     * @param handledRevisions the last {@code resourceVersion} handled by each watch of Davit's runtime. If the operator has no
     *     other watches and none is behind, no event is in flight, however slow the machine is.
     */
    public boolean isIdle(LongStream handledRevisions) {
        boolean upToDate = Arrays.equals(
                handledRevisions.sorted().toArray(), faults.openWatches().deliveredRevisions());
        return !delaysEvents.get() && isIdleFor(upToDate ? IDLE_THRESHOLD : adjustForLatency(IDLE_THRESHOLD));
    }

    /** Returns whether there has been no request or event for the given time. */
    private boolean isIdleFor(Duration time) {
        return inFlightRequestCount.get() == 0 && System.nanoTime() - lastActivityNanos > time.toNanos();
    }

    /** Extends the time if responses are slow, because watch events are then late too. */
    private Duration adjustForLatency(Duration time) {
        return Duration.ofNanos(Math.max(time.toNanos(), 3 * latencyNanos));
    }

    /** Returns whether this version of an object has been delivered to the operator, if it watches the entire kind. */
    public boolean hasTold(String apiVersion, String kind, String resourceVersion) {
        return faults.openWatches().allDeliveredUpTo(apiVersion + "/" + kind, Long.parseLong(resourceVersion));
    }

    /** Returns whether the operator process has crashed. */
    public boolean isDead() {
        return faults.hasCrashed();
    }

    @Override
    public void close() {
        faults.close();
        endpoint.close();
    }

    /** Makes an external call of the process, or injects the planned fault at it. A crashed process makes no more calls. */
    public @Nullable Object call(String method, Key resource, Callable<@Nullable Object> call) throws Exception {
        return faults.call(method, resource, call);
    }

    private void recordActivity() {
        lastActivityNanos = System.nanoTime();
    }

    /** Waits until the operator has done all that it can without new events. */
    private void releaseEventsWhenIdle() {
        long deadline = System.nanoTime() + MAX_SUSPENSION.toNanos();
        do {
            LockSupport.parkNanos(EVENT_RELEASE_DELAY.dividedBy(10).toNanos());
        } while (!isDead() && !shouldReleaseEvents() && System.nanoTime() - deadline < 0);
        recordActivity();
        delaysEvents.set(false);
        faults.releaseEvents();
    }

    private boolean shouldReleaseEvents() {
        return isIdleFor(MAX_EVENT_RELEASE_DELAY)
                || (isIdleFor(adjustForLatency(EVENT_RELEASE_DELAY))
                        && !faults.observer().isBusy());
    }

    /** Notes when requests and events pass. */
    private final class TimedTransport implements ApiTransport {

        private final Predicate<String> servedPaths;
        private final Function<Request, CompletableFuture<Response>> sender;

        TimedTransport(Predicate<String> servedPaths, Function<Request, CompletableFuture<Response>> sender) {
            this.servedPaths = servedPaths;
            this.sender = sender;
        }

        @Override
        public boolean serves(String path) {
            return servedPaths.test(path);
        }

        @Override
        public CompletableFuture<Response> send(Request request) {
            if (request.isWatch()) {
                return sender.apply(request)
                        .thenApply(response -> Responses.withBody(
                                response, Responses.chunks(response).doOnNext(any -> recordActivity())));
            }
            long startTime = System.nanoTime();
            inFlightRequestCount.incrementAndGet();
            try {
                return sender.apply(request);
            } finally {
                if (faults.openWatches().isSuspended() && delaysEvents.compareAndSet(false, true)) {
                    Thread.startVirtualThread(ApiProxy.this::releaseEventsWhenIdle);
                }
                recordActivity();
                latencyNanos =
                        Math.max(Math.min(lastActivityNanos - startTime, MAX_LATENCY.toNanos()), latencyNanos / 2);
                inFlightRequestCount.decrementAndGet();
            }
        }
    }
}
