package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The running {@link Call}s of an operator. A call that ignores its interrupt may outlive the state of its resource. */
final class BackgroundWork {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final Map<Key, List<Call>> calls = new ConcurrentHashMap<>();
    private BiConsumer<Key, String> listener = (resource, reason) -> {};
    private boolean closed;
    private int leadershipTerm;

    /** @param enqueue receives the resource to enqueue and the reason */
    void onEvent(BiConsumer<Key, String> enqueue) {
        listener = enqueue;
    }

    /** @throws NotLeadingException after {@link #stopAll}, even for a reconciliation that was already in progress */
    synchronized Call start(Key resource, Step step, Instant now, Call.Body body) {
        if (closed) {
            throw new NotLeadingException();
        }
        Call call = new Call(
                resource,
                step,
                now,
                body,
                reason -> listener.accept(resource, reason),
                finished -> remove(resource, finished));
        call.start();
        calls.put(
                resource,
                Stream.concat(calls.getOrDefault(resource, List.of()).stream(), Stream.of(call))
                        .toList());
        return call;
    }

    private synchronized void remove(Key resource, Call call) {
        calls.computeIfPresent(
                resource,
                (any, all) -> all.size() == 1
                        ? null
                        : all.stream().filter(each -> !each.equals(call)).toList());
    }

    /** Returns the calls of a resource that have not ended. */
    Stream<Call> callsFor(Key resource) {
        return calls.getOrDefault(resource, List.of()).stream().filter(call -> !call.isFinished());
    }

    boolean isRunning(Key resource, Step step) {
        return callsFor(resource).anyMatch(call -> call.step().equals(step));
    }

    boolean isIdle() {
        return calls.values().stream().flatMap(List::stream).allMatch(Call::isIdle);
    }

    /** Returns the resources that have a call. */
    Stream<Key> resources() {
        return calls.keySet().stream();
    }

    /** Returns the resources with a call that will finish by itself, or that was interrupted and still runs. */
    Stream<Key> pinnedResources() {
        return resources().filter(key -> callsFor(key).anyMatch(call -> !call.hasNoTimeout() || call.isInterrupted()));
    }

    /** Interrupts all calls of a resource that no longer exists, and returns false if any of them has not stopped. */
    boolean cancelAll(Key resource) {
        return stop(callsFor(resource), STOP_TIMEOUT);
    }

    /** Interrupts the long-running calls of these resources. Other calls finish, so that their results are stored. */
    void cancelAll(Predicate<Key> resources, Duration timeout) {
        stop(resources().filter(resources).flatMap(this::longRunningCalls), timeout);
    }

    /** Interrupts the long-running calls of one resource, which is enqueued when they stop. */
    void interrupt(Key resource) {
        longRunningCalls(resource).forEach(Call::interrupt);
    }

    private Stream<Call> longRunningCalls(Key resource) {
        return callsFor(resource).filter(call -> call.step().runsInBackground());
    }

    /** Allows new calls, when this replica becomes the leader. */
    synchronized void open() {
        closed = false;
        leadershipTerm++;
    }

    /** Returns a number that changes whenever another replica may have made calls. */
    synchronized int leadershipTerm() {
        return leadershipTerm;
    }

    /** Waits for the calls that are not long-running, until the given {@link System#nanoTime()} at most. */
    void drain(long until) {
        resources()
                .flatMap(this::callsFor)
                .filter(call -> !call.step().runsInBackground() && !call.isInterrupted())
                .forEach(call -> call.join(until));
    }

    /** Interrupts all calls and rejects new ones. */
    void stopAll() {
        stop(close(), STOP_TIMEOUT);
    }

    /** Like {@link #stopAll}, but does not wait. */
    void interruptAll() {
        close().forEach(Call::interrupt);
    }

    private synchronized Stream<Call> close() {
        closed = true;
        return resources().flatMap(this::callsFor);
    }

    private static boolean stop(Stream<Call> running, Duration timeout) {
        List<Call> stopping = running.toList();
        stopping.forEach(Call::interrupt);
        long until = System.nanoTime() + timeout.toNanos();
        return stopping.stream().allMatch(call -> call.join(until));
    }
}
