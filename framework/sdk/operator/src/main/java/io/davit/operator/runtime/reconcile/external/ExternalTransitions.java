package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.reconcile.call.CallFailure;
import io.davit.operator.runtime.reconcile.call.CallLimiter.Priority;
import io.davit.operator.runtime.reconcile.call.CallState;
import io.davit.operator.runtime.reconcile.external.ExternalPhase.Calling;
import io.davit.operator.runtime.reconcile.external.ExternalPhase.Failed;
import io.davit.operator.runtime.reconcile.external.ExternalPhase.Idle;
import io.davit.operator.runtime.reconcile.external.ExternalPhase.Inputs;
import io.davit.operator.runtime.reconcile.external.ExternalPhase.LastCall;
import io.davit.operator.runtime.reconcile.external.ExternalPhase.NoOutcome;
import io.davit.operator.runtime.reconcile.external.ExternalPhase.Succeeded;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.davit.operator.runtime.workqueue.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** Decides when an {@code @External} or {@code @Cleanup} method is called, and what its outcome is. All methods are pure. */
public final class ExternalTransitions {
    private static final Duration SHORT_DELAY = Duration.ofMillis(100);

    /** What the caller must do. */
    public enum Command {
        NONE,
        START,
        INTERRUPT
    }

    /** The next phase, and the step's outcome until the command has an effect. */
    public record Transition(ExternalPhase phase, Command command, StepOutcome outcome) {}

    /**
     * The state of the world.
     *
     * @param call the method's call, which may be one from before the resource moved between shards
     * @param value the last report of an endless call, or else the last return value
     */
    public record Facts(Inputs inputs, CallState call, StepResult.Value value, Spread spread, Instant now) {}

    private final Step step;
    private final Backoff<?> backoff;
    private final Report called;
    private final Problem inProgress;
    private final Problem queued;
    private final boolean background;
    private final boolean endless;
    private final boolean awaited;
    private final Duration resyncInterval;

    public ExternalTransitions(Step step, String qualifiedName, Backoff<?> backoff) {
        boolean external = step.role() == Role.EXTERNAL;
        this.step = step;
        this.backoff = backoff;
        this.called = Report.of(new Action(step.name(), "called", qualifiedName, List.of()));
        this.inProgress = StepResult.InProgress.of(step, false).cause();
        this.queued = new Problem(
                step.name(), Severity.WAITING, Problem.PROGRESSING, "waits for the calls of other resources to end");
        this.background = step.runsInBackground();
        this.endless = external && step.externalAnnotation().endless();
        this.awaited = !external || step.externalAnnotation().awaited();
        this.resyncInterval = external ? step.resyncInterval() : SHORT_DELAY;
    }

    public Transition next(ExternalPhase phase, Facts facts) {
        return next(phase, facts, true);
    }

    /** Continues after {@link Command#START}. A reconciliation starts at most one call. */
    public Transition started(ExternalPhase phase, Facts facts) {
        return next(new Calling(facts.inputs(), facts.now(), phase.last(), false), facts, false);
    }

    /** Continues if {@link Command#START} must wait for a slot. The last outcome holds as it would during the call. */
    public StepOutcome postponed(ExternalPhase phase, Facts facts) {
        return switch (phase.last()) {
            case Succeeded last when last.inputs().equals(facts.inputs()) -> StepOutcome.of(facts.value());
            case Failed last
            when last.inputs().equals(facts.inputs()) ->
                StepOutcome.unavailable(last.failure().problem());
            default -> pending(queued, phase.last() instanceof NoOutcome);
        };
    }

    /** @param wasReady whether the resource's stored status says that it is ready */
    public Priority priority(ExternalPhase phase, Inputs inputs, boolean wasReady) {
        boolean repeated = switch (phase.last()) {
            case Succeeded last -> last.inputs().equals(inputs);
            case Failed last -> last.inputs().equals(inputs);
            case NoOutcome ignored -> wasReady;
        };
        return repeated ? Priority.RESYNC : Priority.CHANGE;
    }

    /** Makes the method due, unless it is running in the background. */
    public ExternalPhase trigger(ExternalPhase phase) {
        return switch (phase) {
            case Idle idle -> new Idle(idle.last(), true);
            case Calling call -> new Calling(call.inputs(), call.startTime(), call.last(), !background);
        };
    }

    /** Returns whether a reconciliation should not wait for the next call. */
    boolean expectsSlowCall(ExternalPhase phase) {
        return background
                || (phase.last() instanceof Failed last && last.failure().type() == Failure.Type.TIMEOUT);
    }

    boolean isEndless() {
        return endless;
    }

    private Transition next(ExternalPhase phase, Facts facts, boolean mayStart) {
        return switch (phase) {
            case Idle idle -> whileIdle(idle, facts, mayStart, Report.EMPTY);
            case Calling call ->
                switch (facts.call()) {
                    case CallState.Active ignored -> whileCalling(call, facts);
                    case CallState.Returned returned -> afterReturn(call, returned, facts, mayStart);
                    case CallState.Failed failed -> afterFailure(call, failed, facts, mayStart);
                    case CallState.Interrupted ignored ->
                        whileIdle(new Idle(new NoOutcome(), false), facts, mayStart, Report.EMPTY);
                    case CallState.None ignored -> throw new IllegalStateException("no call of " + step.name());
                };
        };
    }

    private Transition afterReturn(Calling call, CallState.Returned returned, Facts facts, boolean mayStart) {
        Instant resyncAt = nextResync(call, facts);
        Instant dueAt = step.role() == Role.EXTERNAL
                ? returned.next().and(Requeue.at(resyncAt)).time()
                : null;
        Idle idle = new Idle(new Succeeded(call.inputs(), dueAt, resyncAt), call.triggered());
        if (background && !facts.inputs().equals(call.inputs())) {
            // An outdated result is passed on once, so that frequent changes cannot starve its readers.
            Report report = called.and(inProgress(false).report()).and(Requeue.after(SHORT_DELAY));
            return new Transition(idle, Command.NONE, new StepOutcome(facts.value(), report));
        }
        return whileIdle(idle, facts, mayStart && !background, called);
    }

    private Transition afterFailure(Calling call, CallState.Failed failed, Facts facts, boolean mayStart) {
        CallFailure failure = CallFailure.of(
                failed,
                call.last() instanceof Failed last ? last.failure() : null,
                count -> facts.spread().retryDelay(backoff.delayAfter(count)),
                facts.now());
        Idle idle = new Idle(
                new Failed(call.inputs(), failure, intervalStart(call, facts).plus(resyncInterval)), call.triggered());
        return whileIdle(idle, facts, mayStart, failure.retryAt() == null ? Report.EMPTY : Report.CALL_RETRY);
    }

    /** Resyncs keep their rhythm, so that those which a slow service has held up do not stay together. */
    private Instant nextResync(Calling call, Facts facts) {
        Instant start = intervalStart(call, facts);
        if (!(call.last() instanceof Succeeded last && last.inputs().equals(call.inputs()))) {
            return start.plus(facts.spread().firstResyncDelay(resyncInterval));
        }
        return start.isBefore(last.resyncAt())
                ? last.resyncAt()
                : last.resyncAt()
                        .plus(resyncInterval.multipliedBy(
                                Duration.between(last.resyncAt(), start).dividedBy(resyncInterval) + 1));
    }

    private Instant intervalStart(Calling call, Facts facts) {
        return endless ? call.startTime() : facts.now();
    }

    private Transition whileIdle(Idle idle, Facts facts, boolean mayStart, Report earlier) {
        // A trigger repeats no cleanup that has succeeded, because that call could outlive the finalizer.
        boolean triggered = idle.triggered() && (step.role() == Role.EXTERNAL || !(idle.last() instanceof Succeeded));
        if (mayStart && (triggered || isDue(idle.last(), facts))) {
            return facts.call() instanceof CallState.Active
                    ? new Transition(idle, Command.NONE, inProgress(false).after(earlier))
                    : new Transition(
                            idle,
                            Command.START,
                            new StepOutcome(inProgress(false).result(), earlier));
        }
        StepOutcome outcome = switch (idle.last()) {
            case Succeeded last -> StepOutcome.of(facts.value()).and(Requeue.at(last.dueAt()));
            case Failed last -> last.failure().outcome();
            case NoOutcome ignored -> inProgress(true).and(Requeue.after(SHORT_DELAY));
        };
        return new Transition(idle, Command.NONE, outcome.after(earlier));
    }

    private static boolean isDue(LastCall lastCall, Facts facts) {
        return switch (lastCall) {
            case NoOutcome ignored -> true;
            case Succeeded(Inputs inputs, Instant dueAt, Instant ignored) ->
                !inputs.equals(facts.inputs()) || (dueAt != null && !facts.now().isBefore(dueAt));
            case Failed last ->
                !last.inputs().equals(facts.inputs())
                        || !facts.now()
                                .isBefore(Objects.requireNonNullElse(
                                        last.failure().retryAt(), last.expiresAt()));
        };
    }

    private Transition whileCalling(Calling call, Facts facts) {
        if (facts.call() instanceof CallState.Stopping(boolean timedOut) && timedOut) {
            return new Transition(call, Command.NONE, Failure.timeout(step).outcome());
        }
        if (endless
                && !Objects.equals(facts.inputs().generation(), call.inputs().generation())) {
            return new Transition(call, Command.INTERRUPT, inProgress(false));
        }
        Requeue timeout =
                facts.call() instanceof CallState.Running running ? Requeue.at(running.deadline()) : Requeue.NEVER;
        return new Transition(
                call, Command.NONE, outcomeWhileCalling(call, facts).and(timeout));
    }

    /** The last outcome holds during a resync or a retry, but not if a call has other inputs. */
    private StepOutcome outcomeWhileCalling(Calling call, Facts facts) {
        boolean reported = facts.call() instanceof CallState.Running running && running.reported();
        if (endless && reported) {
            return StepOutcome.of(facts.value());
        }
        if (!call.inputs().equals(facts.inputs())) {
            return inProgress(false);
        }
        return switch (call.last()) {
            case Succeeded last when last.inputs().equals(facts.inputs()) -> StepOutcome.of(facts.value());
            case Failed last
            when last.inputs().equals(facts.inputs()) && !(background && awaited) ->
                StepOutcome.unavailable(last.failure().problem());
            case NoOutcome ignored -> inProgress(!endless && !reported);
            default -> inProgress(false);
        };
    }

    private StepOutcome inProgress(boolean first) {
        return pending(inProgress, first);
    }

    private StepOutcome pending(Problem cause, boolean first) {
        return new StepOutcome(new StepResult.InProgress(cause, first), awaited ? Report.of(cause) : Report.EMPTY);
    }
}
