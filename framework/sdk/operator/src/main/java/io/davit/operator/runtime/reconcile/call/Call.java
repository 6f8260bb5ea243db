package io.davit.operator.runtime.reconcile.call;

import io.davit.operator.Now;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.MethodError;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.schedule.Platform;
import io.davit.operator.runtime.workqueue.LogContext;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One call of a method with side effects, on its own virtual thread. */
public final class Call {
    private static final long PROGRESS_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    /** What the thread runs. */
    public interface Body {
        Object run(Call call, Arguments arguments) throws Exception;
    }

    private final Step step;
    private final Platform platform;
    private final Thread thread;
    private final Consumer<String> enqueueCallback;
    private final @Nullable Instant deadline;
    private final AtomicBoolean progressEnqueuePending = new AtomicBoolean();
    private volatile long lastProgressEnqueueNanos;
    private volatile boolean awaitedByReconciler = true;
    private volatile boolean interrupted;
    private volatile boolean timedOut;
    private volatile boolean finished;
    private volatile @Nullable Object value;
    private volatile CallState ending = new CallState.Interrupted();

    /** @param enqueueCallback enqueues the resource with a reason */
    Call(
            Arguments arguments,
            InstantSource clock,
            Platform platform,
            Body body,
            Consumer<String> enqueueCallback,
            Consumer<Call> onExit) {
        Now now = Now.at(clock.instant()); // the call's own instance, because that class is not thread-safe
        this.step = arguments.step();
        this.enqueueCallback = enqueueCallback;
        this.deadline = step.timeout().map(now.instant()::plus).orElse(null);
        this.platform = platform;
        this.lastProgressEnqueueNanos = platform.nanoTime() - PROGRESS_INTERVAL_NANOS;
        this.thread = platform.newThread(
                Platform.ThreadType.VIRTUAL,
                step.name() + " " + Key.of(arguments.resource()),
                LogContext.propagate(() -> {
                    try {
                        run(body, arguments.with(Input.Time.class, now), now, clock);
                    } finally {
                        onExit.accept(this);
                    }
                }));
    }

    private void run(Body body, Arguments arguments, Now now, InstantSource clock) {
        Exception failure = null;
        try {
            value = body.run(this, arguments);
        } catch (NotLeadingException e) {
            interrupted = true;
        } catch (Exception e) {
            failure = e;
        } catch (Error e) {
            Causes.findOutOfMemoryError(e).ifPresent(Causes::reportUncaught);
            failure = new MethodError(e);
        }
        if (!interrupted) {
            Requeue next = Requeue.at(now.next().orElse(null));
            ending = failure == null
                    ? new CallState.Returned(next)
                    : new CallState.Failed(
                            Failure.of(arguments.resource(), step.name(), failure), clock.instant(), next);
        }
        finished = true;
        if (!awaitedByReconciler) {
            enqueueCallback.accept(step.name() + " finished");
        }
    }

    void start() {
        thread.start();
    }

    /** Waits up to the timeout. A call that ends later enqueues the resource, so check {@link #isFinished} afterwards. */
    public void awaitOrContinueInBackground(Duration timeout) {
        join(timeout);
        awaitedByReconciler = false;
    }

    /** Waits up to the timeout, and returns whether the call has ended. */
    boolean join(Duration timeout) {
        try {
            platform.join(thread, timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return finished;
    }

    /** Sets the intermediate result, and enqueues the resource at most once per second. */
    public void reportProgress(Object progress) {
        value = progress;
        if (progressEnqueuePending.compareAndSet(false, true)) {
            long delay = Math.max(0, lastProgressEnqueueNanos + PROGRESS_INTERVAL_NANOS - platform.nanoTime());
            var unused = platform.schedule("progress of " + thread.getName(), Duration.ofNanos(delay), () -> {
                lastProgressEnqueueNanos = platform.nanoTime();
                progressEnqueuePending.set(false);
                if (!finished) {
                    enqueueForProgress();
                }
            });
        }
    }

    public void enqueueForProgress() {
        enqueueCallback.accept(step.name() + " reported progress");
    }

    /** Interrupts the thread only once, so that the method can release what it holds. */
    public synchronized void interrupt() {
        if (!finished && !interrupted) {
            interrupted = true;
            thread.interrupt();
        }
    }

    /** Interrupts the call if its timeout has elapsed, and otherwise returns when to check again. */
    Requeue enforceTimeout(Instant now) {
        if (deadline == null || now.isBefore(deadline)) {
            return Requeue.at(deadline);
        }
        timeOut();
        return Requeue.NEVER;
    }

    synchronized void timeOut() {
        if (!finished) {
            timedOut = true;
            interrupt();
        }
    }

    public CallState state() {
        if (!finished) {
            return interrupted ? new CallState.Stopping(timedOut) : new CallState.Running(value != null, deadline);
        }
        if (timedOut) {
            return new CallState.Failed(Failure.timeout(step), Objects.requireNonNull(deadline), Requeue.NEVER);
        }
        return interrupted ? new CallState.Interrupted() : ending;
    }

    public Step step() {
        return step;
    }

    public boolean isFinished() {
        return finished;
    }

    public boolean isInterrupted() {
        return interrupted;
    }

    boolean runsIndefinitely() {
        return step.role() == Role.EXTERNAL && step.externalAnnotation().endless();
    }

    /** An endless call is idle once its last report has been passed on. */
    boolean isIdle() {
        return runsIndefinitely() && !finished && !interrupted && value != null && !progressEnqueuePending.get();
    }

    /** Returns the result or, until there is one, the last report. An interrupted call has neither. */
    public Optional<Object> latestValue() {
        return Optional.ofNullable(value).filter(any -> !interrupted);
    }
}
