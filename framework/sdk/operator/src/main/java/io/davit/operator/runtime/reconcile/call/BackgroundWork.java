package io.davit.operator.runtime.reconcile.call;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.metrics.MethodTimer;
import io.davit.operator.runtime.reconcile.component.Component;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.schedule.Platform;
import io.micrometer.observation.Observation;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The running {@link Call}s of an operator. A call that ignores its interrupt may outlive the state of its resource. */
public final class BackgroundWork implements Component {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final InstantSource clock;
    private final Platform platform;
    private final MethodTimer timer;
    private final Map<Key, List<Call>> callsByResource = new ConcurrentHashMap<>();
    private BiConsumer<Key, String> enqueueListener = (resource, reason) -> {};
    private boolean closed;

    public BackgroundWork(InstantSource clock) {
        this(clock, Platform.SYSTEM, MethodTimer.NONE);
    }

    public BackgroundWork(InstantSource clock, Platform platform, MethodTimer timer) {
        this.platform = platform;
        this.timer = timer;
        this.clock = clock;
    }

    /** @param enqueue receives the resource to enqueue and the reason */
    public void setEnqueueListener(BiConsumer<Key, String> enqueue) {
        enqueueListener = enqueue;
    }

    public void enqueue(Key resource, String reason) {
        enqueueListener.accept(resource, reason);
    }

    /** @throws NotLeadingException after {@link #close}, even for a reconciliation that was already in progress */
    public synchronized Call startCall(Arguments arguments, Call.Body body) {
        if (closed) {
            throw new NotLeadingException();
        }
        Key resource = Key.of(arguments.resource());
        Observation parent = timer.currentObservation();
        Call call = new Call(
                arguments,
                clock,
                platform,
                (self, given) -> Observation.tryScopedChecked(parent, () -> body.run(self, given)),
                reason -> enqueue(resource, reason),
                finished -> remove(resource, finished));
        call.start();
        callsByResource.put(
                resource,
                Stream.concat(callsByResource.getOrDefault(resource, List.of()).stream(), Stream.of(call))
                        .toList());
        return call;
    }

    private synchronized void remove(Key resource, Call call) {
        callsByResource.computeIfPresent(
                resource,
                (any, all) -> all.size() == 1
                        ? null
                        : all.stream().filter(each -> !each.equals(call)).toList());
    }

    /** Returns the calls of a resource that have not ended. */
    public Stream<Call> activeCallsFor(Key resource) {
        return callsByResource.getOrDefault(resource, List.of()).stream().filter(call -> !call.isFinished());
    }

    /** Interrupts the resource's calls whose timeout has elapsed, and returns when the next one does. */
    public Requeue enforceTimeouts(Key resource, Instant now) {
        Requeue next = Requeue.NEVER;
        for (Call call : activeCallsFor(resource).toList()) {
            next = next.and(call.enforceTimeout(now));
        }
        return next;
    }

    public boolean isRunning(Key resource, Step step) {
        return activeCallsFor(resource).anyMatch(call -> call.step().equals(step));
    }

    @Override
    public boolean isIdle() {
        return callsByResource.values().stream().flatMap(List::stream).allMatch(Call::isIdle);
    }

    /** Returns the resources that have a call. */
    public Stream<Key> resourcesWithCalls() {
        return callsByResource.keySet().stream();
    }

    /** Returns the resources with a call that will finish by itself, or that was interrupted and still runs. */
    public Stream<Key> resourcesBlockingHandoff() {
        return resourcesWithCalls()
                .filter(key -> activeCallsFor(key).anyMatch(call -> !call.runsIndefinitely() || call.isInterrupted()));
    }

    /** Interrupts all calls of a resource that no longer exists, and returns false if any of them has not stopped. */
    public boolean cancelAll(Key resource) {
        return interruptAndAwait(activeCallsFor(resource), STOP_TIMEOUT);
    }

    /** Interrupts the long-running calls of these resources. Other calls finish, so that their results are stored. */
    public void cancelAll(Predicate<Key> resources, Duration timeout) {
        interruptAndAwait(resourcesWithCalls().filter(resources).flatMap(this::longRunningCalls), timeout);
    }

    /** Interrupts the long-running calls of one resource, which is enqueued when they stop. */
    public void interruptLongRunningCalls(Key resource) {
        longRunningCalls(resource).forEach(Call::interrupt);
    }

    private Stream<Call> longRunningCalls(Key resource) {
        return activeCallsFor(resource).filter(call -> call.step().runsInBackground());
    }

    /** Allows new calls, when this replica becomes the leader. */
    public synchronized void acceptCalls() {
        closed = false;
    }

    /** Waits for the calls that are not long-running, until the given {@link Platform#nanoTime()} at most. */
    public void drain(long deadlineNanos) {
        resourcesWithCalls()
                .flatMap(this::activeCallsFor)
                .filter(call -> !call.step().runsInBackground() && !call.isInterrupted())
                .forEach(call -> call.join(Duration.ofNanos(deadlineNanos - platform.nanoTime())));
    }

    /** Interrupts all calls and rejects new ones. */
    @Override
    public void close() {
        interruptAndAwait(rejectNewCalls(), STOP_TIMEOUT);
    }

    /** Like {@link #close}, but does not wait. */
    public void interruptAll() {
        rejectNewCalls().forEach(Call::interrupt);
    }

    private synchronized Stream<Call> rejectNewCalls() {
        closed = true;
        return resourcesWithCalls().flatMap(this::activeCallsFor);
    }

    private boolean interruptAndAwait(Stream<Call> running, Duration timeout) {
        List<Call> stopping = running.toList();
        stopping.forEach(Call::interrupt);
        long deadlineNanos = platform.nanoTime() + timeout.toNanos();
        return stopping.stream().allMatch(call -> call.join(Duration.ofNanos(deadlineNanos - platform.nanoTime())));
    }
}
