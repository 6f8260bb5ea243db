package io.davit.operator.runtime.reconcile.task;

import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.call.CallFailure;
import io.davit.operator.runtime.reconcile.call.CallState;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.task.TaskPhase.Announced;
import io.davit.operator.runtime.reconcile.task.TaskPhase.History;
import io.davit.operator.runtime.reconcile.task.TaskPhase.Idle;
import io.davit.operator.runtime.reconcile.task.TaskPhase.OutcomeNotStored;
import io.davit.operator.runtime.reconcile.task.TaskPhase.Running;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.davit.operator.runtime.workqueue.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a {@code @Task} method. A reconciliation calls {@link #advance} and {@link #announce}, writes the
 * record, and calls {@link #stored}, so an attempt starts only after it has been recorded. All methods are pure.
 */
public final class TaskTransitions {
    static final String CANCELLED_REASON = "Cancelled";

    private static final String RESTARTED_REASON = "OperatorRestarted";
    private static final String CRASH_HINT =
            "if its container was OOMKilled, raise resources.limits.memory; otherwise see kubectl logs --previous";

    /** What the task's {@code @Ready} method reads from the latest status. */
    public sealed interface StatusVerdict {
        StatusVerdict UNFINISHED = new Unfinished();

        record Unfinished() implements StatusVerdict {}

        record Succeeded() implements StatusVerdict {}

        record Failed(Problem cause) implements StatusVerdict {}
    }

    /**
     * The state of the world.
     *
     * @param call the task's call, which may be one from before the resource moved between shards
     * @param queued whether the attempt waits for its turn
     * @param deadline the deadline that an attempt has set
     * @param request the digest of the value that {@code on} names; empty if there is none
     */
    public record Facts(
            @Nullable TaskRecord stored,
            CallState call,
            boolean queued,
            @Nullable Instant deadline,
            boolean cancelled,
            StatusVerdict verdict,
            String request,
            Instant now) {}

    /** @param record what to store; null while the task has not begun */
    public record Transition(TaskPhase phase, @Nullable TaskRecord record, Requeue requeue) {
        /** Returns whether the running attempt must be interrupted. */
        public boolean cancelsAttempt() {
            return phase instanceof Running running && running.cancellation() != null;
        }

        /** Returns whether an attempt must be started once the record is stored. */
        public boolean startsAttempt() {
            return phase instanceof Announced && record != null && record.state() == TaskRecord.State.RUNNING;
        }
    }

    private final int attempts;
    private final boolean onRequest;
    private final Optional<Duration> timeLimit;
    private final Backoff<?> backoff;
    private final StepResult.InProgress inProgress;

    public TaskTransitions(Step step, Backoff<?> backoff) {
        this.attempts = step.taskAnnotation().attempts();
        this.onRequest = !step.taskAnnotation().on().isEmpty();
        this.timeLimit = step.deadline();
        this.backoff = backoff;
        this.inProgress = StepResult.InProgress.of(step, false);
    }

    /** Takes in what has happened since the last reconciliation. This does not need the method's arguments. */
    public Transition advance(TaskPhase before, Facts facts) {
        TaskRecord stored = recordOfCurrentRun(facts);
        TaskRecord current = orInitial(stored, facts);
        if (current.isFinished() || isUnrequested(stored, facts)) {
            return new Transition(TaskPhase.INITIAL, stored, Requeue.NEVER);
        }
        // What this replica remembers may be about an earlier run.
        TaskPhase phase = before.history().run() == current.run().number() ? before : TaskPhase.INITIAL;
        return switch (phase) {
            case Running running -> observeAttempt(running, current, facts);
            case OutcomeNotStored ended -> transition(ended, ended.outcome(), facts);
            case Announced announced
            when announced.failedAttempts() == current.failedAttempts() ->
                withoutAttempt(announced, current.withRunning(false), facts);
            default -> withoutAttempt(new Idle(phase.history()), current, facts);
        };
    }

    /** Returns whether {@link #announce} applies, so that the method's arguments are needed. */
    public boolean mayAnnounce(Transition current, Facts facts) {
        return !(facts.call() instanceof CallState.Active)
                && !isUnrequested(current.record(), facts)
                && !orInitial(current.record(), facts).isFinished();
    }

    /** Announces an attempt if one is due. */
    public Transition announce(Transition current, long argumentsDigest, Facts facts) {
        History history = current.phase().history();
        CallFailure failure = history.lastFailure();
        if (failure != null && !failure.isRetryDue(facts.now()) && argumentsDigest == history.argumentsDigest()) {
            return new Transition(
                    current.phase(), current.record(), current.requeue().and(Requeue.at(failure.retryAt())));
        }
        if (current.phase() instanceof OutcomeNotStored) {
            // The next attempt must find the last report of this one in its resource.
            return new Transition(current.phase(), current.record(), Requeue.IMMEDIATELY);
        }
        TaskRecord next = orInitial(current.record(), facts).withRunning(true);
        return transition(
                new Announced(new History(failure, argumentsDigest, next.run().number()), next.failedAttempts()),
                next,
                facts);
    }

    /** Returns the phase after the transition's record was stored and its attempt, if any, was started. */
    public TaskPhase stored(Transition current) {
        return switch (current.phase()) {
            case Running running -> running;
            case Announced announced when current.startsAttempt() -> new Running(announced.history(), null);
            default -> new Idle(current.phase().history());
        };
    }

    /** @param value the result if the task has succeeded */
    public StepOutcome outcome(Transition current, Facts facts, @Nullable Object value) {
        if (isUnrequested(current.record(), facts)) {
            return StepOutcome.of(new StepResult.Value(value, Permit.DELETE));
        }
        TaskRecord record = orInitial(current.record(), facts);
        if (isSuperseded(record, facts)) {
            return new StepOutcome(inProgress, Report.of(inProgress.cause())).and(Requeue.IMMEDIATELY);
        }
        StepOutcome outcome = switch (record.state()) {
            case SUCCEEDED -> StepOutcome.of(new StepResult.Value(value, Permit.DELETE));
            case FAILED -> StepOutcome.unavailable(stalled(record.reason(), "failed: " + record.message()));
            case PENDING, RUNNING -> {
                CallFailure failure = current.phase().history().lastFailure();
                if (failure != null && mayAnnounce(current, facts) && !current.startsAttempt()) {
                    yield StepOutcome.unavailable(failure.problem());
                }
                Report crash = record.crashed()
                        ? Report.of(new Problem(null, Severity.WAITING, RESTARTED_REASON, record.message()))
                        : Report.EMPTY;
                yield new StepOutcome(inProgress, Report.of(inProgress.cause()).and(crash));
            }
        };
        return outcome.and(current.requeue());
    }

    private Transition observeAttempt(Running running, TaskRecord current, Facts facts) {
        History history = running.history();
        Problem cancellation = running.cancellation();
        return switch (facts.call()) {
            case CallState.Active active -> {
                Problem cause = findCancellation(history, current, facts).orElse(cancellation);
                if (cause != null) {
                    yield new Transition(new Running(history, cause), current, Requeue.NEVER);
                }
                yield transition(
                        running,
                        active instanceof CallState.Running ? current.withRunning(!facts.queued()) : current,
                        facts);
            }
            case CallState.Returned ignored ->
                ended(
                        history,
                        outcomeInStatus(current, facts).orElseGet(() -> current.asSucceeded(facts.now())),
                        facts);
            case CallState.Failed failed
            when failed.failure().type() == Failure.Type.STALLED ->
                ended(history, fail(current, failed.failure().problem(), facts), facts);
            case CallState.Failed failed -> afterFailure(history, failed, current, facts);
            default ->
                cancellation != null
                        ? ended(history, fail(current, cancellation, facts), facts)
                        : withoutAttempt(new Idle(history), current, facts);
        };
    }

    private Transition afterFailure(History before, CallState.Failed failed, TaskRecord current, Facts facts) {
        CallFailure failure = CallFailure.of(failed, before.lastFailure(), backoff::delayAfter, facts.now());
        History history = new History(failure, before.argumentsDigest(), before.run());
        if (failure.type() == Failure.Type.WAITING) {
            return ended(history, current.withRunning(false), facts);
        }
        TaskRecord next = current.withFailedAttempt(false, failure.problem().message());
        return ended(
                history,
                next.failedAttempts() < attempts
                        ? next
                        : next.asFailed("BackoffLimitExceeded", next.message(), facts.now()),
                facts);
    }

    private Transition withoutAttempt(TaskPhase phase, TaskRecord current, Facts facts) {
        if (facts.call() instanceof CallState.Active) {
            return new Transition(new Idle(phase.history()), recordOfCurrentRun(facts), Requeue.NEVER);
        }
        TaskRecord next = outcomeInStatus(current, facts)
                .or(() -> findCancellation(phase.history(), current, facts).map(cause -> fail(current, cause, facts)))
                .orElseGet(() -> current.state() == TaskRecord.State.RUNNING ? afterCrash(current, facts) : current);
        return recordOfCurrentRun(facts) == null && !next.isFinished()
                ? new Transition(phase, null, Requeue.NEVER)
                : transition(phase, next, facts);
    }

    private TaskRecord afterCrash(TaskRecord current, Facts facts) {
        int failed = current.failedAttempts() + 1;
        TaskRecord next = current.withFailedAttempt(
                true,
                "the operator stopped during the previous attempt, this is attempt %d of %d; %s"
                        .formatted(failed + 1, attempts, CRASH_HINT));
        return failed < attempts
                ? next
                : next.asFailed(
                        RESTARTED_REASON,
                        "the operator stopped during the last of %d attempts; %s".formatted(failed, CRASH_HINT),
                        facts.now());
    }

    private Optional<Problem> findCancellation(History history, TaskRecord current, Facts facts) {
        if (facts.cancelled()) {
            return Optional.of(stalled(CANCELLED_REASON, "the task was cancelled"));
        }
        CallFailure last = history.lastFailure();
        return deadline(current, facts)
                .filter(time -> !facts.now().isBefore(time))
                .map(time -> stalled(
                        "DeadlineExceeded",
                        "the task did not finish by " + time
                                + (last == null
                                        ? ""
                                        : "; last error: " + last.problem().message())));
    }

    private Optional<Instant> deadline(TaskRecord current, Facts facts) {
        return Optional.ofNullable(facts.deadline()).or(() -> timeLimit.map(current.time()::plus));
    }

    private static Optional<TaskRecord> outcomeInStatus(TaskRecord current, Facts facts) {
        return switch (facts.verdict()) {
            case StatusVerdict.Unfinished ignored -> Optional.empty();
            case StatusVerdict.Succeeded ignored -> Optional.of(current.asSucceeded(facts.now()));
            case StatusVerdict.Failed(Problem cause) -> Optional.of(fail(current, cause, facts));
        };
    }

    private Transition ended(History history, TaskRecord outcome, Facts facts) {
        return transition(new OutcomeNotStored(history, outcome), outcome, facts);
    }

    private Transition transition(TaskPhase phase, TaskRecord record, Facts facts) {
        if (record.isFinished()) {
            return new Transition(phase, record, Requeue.NEVER);
        }
        return new Transition(
                phase,
                record,
                facts.cancelled()
                        ? Requeue.IMMEDIATELY
                        : Requeue.at(deadline(record, facts).orElse(null)));
    }

    /** Returns null if that run has not begun. */
    private static @Nullable TaskRecord recordOfCurrentRun(Facts facts) {
        TaskRecord stored = facts.stored();
        return stored == null || isSuperseded(stored, facts) ? null : stored;
    }

    private static boolean isSuperseded(TaskRecord record, Facts facts) {
        return record.isFinished()
                && !facts.request().isEmpty()
                && !facts.request().equals(record.run().request());
    }

    private boolean isUnrequested(@Nullable TaskRecord record, Facts facts) {
        return onRequest && facts.request().isEmpty() && (record == null || record.isFinished());
    }

    private TaskRecord orInitial(@Nullable TaskRecord record, Facts facts) {
        if (record != null) {
            return record;
        }
        int previous =
                facts.stored() instanceof TaskRecord stored ? stored.run().number() : 0;
        return TaskRecord.initial(
                onRequest ? new TaskRecord.Run(previous + 1, facts.request()) : TaskRecord.Run.ONLY, facts.now());
    }

    private static TaskRecord fail(TaskRecord current, Problem cause, Facts facts) {
        return current.asFailed(cause.reason(), cause.message(), facts.now());
    }

    private static Problem stalled(String reason, String message) {
        return new Problem(null, Severity.STALLED, reason, message);
    }
}
