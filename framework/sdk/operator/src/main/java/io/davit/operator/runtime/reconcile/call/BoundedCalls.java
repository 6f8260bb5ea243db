package io.davit.operator.runtime.reconcile.call;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Calls the methods whose result is valid only at once: observations, guards and joins. The reconciliation waits for
 * each until its timeout. The method is then paused for that resource, so that a hung system cannot occupy a worker.
 */
public final class BoundedCalls {
    private static final int PAUSE_IN_TIMEOUTS = 2;

    private record Id(String resourceUid, String method) {}

    /** How a call ended, and what it returned. */
    public record Result(@Nullable Object value, @Nullable Failure failure, Requeue next) {}

    private final BackgroundWork work;
    private final InstantSource clock;
    private final Map<Id, Instant> pausedUntil = new ConcurrentHashMap<>();

    public BoundedCalls(BackgroundWork work, InstantSource clock) {
        this.work = work;
        this.clock = clock;
    }

    public Result call(Arguments arguments, Call.Body body) {
        Step step = arguments.step();
        Id id = new Id(arguments.resource().getMetadata().getUid(), step.name());
        Instant now = clock.instant();
        if (isPaused(arguments.resource(), step)) {
            return timedOut(step);
        }
        Duration timeout = step.timeout().orElseThrow();
        Call call = work.startCall(arguments, body);
        if (!call.join(timeout)) {
            call.awaitOrContinueInBackground(Duration.ZERO);
            call.timeOut();
            pausedUntil.values().removeIf(now::isAfter);
            pausedUntil.put(id, clock.instant().plus(timeout.multipliedBy(PAUSE_IN_TIMEOUTS)));
            return timedOut(step);
        }
        return switch (call.state()) {
            case CallState.Returned returned -> new Result(call.latestValue().orElseThrow(), null, returned.next());
            case CallState.Failed failed -> new Result(null, failed.failure(), failed.next());
            default -> throw new NotLeadingException();
        };
    }

    /** Returns whether the method would not be called now, because an earlier call timed out. */
    public boolean isPaused(HasMetadata resource, Step step) {
        Instant end = pausedUntil.get(new Id(resource.getMetadata().getUid(), step.name()));
        return (end != null && clock.instant().isBefore(end)) || work.isRunning(Key.of(resource), step);
    }

    private static Result timedOut(Step step) {
        return new Result(null, Failure.timeout(step), Requeue.NEVER);
    }
}
