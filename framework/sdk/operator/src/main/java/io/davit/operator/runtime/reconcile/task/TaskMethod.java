package io.davit.operator.runtime.reconcile.task;

import io.davit.operator.Done;
import io.davit.operator.TaskState;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.reconcile.call.CallState;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.task.TaskTransitions.Facts;
import io.davit.operator.runtime.reconcile.task.TaskTransitions.StatusVerdict;
import io.davit.operator.runtime.reconcile.task.TaskTransitions.Transition;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the {@link TaskTransitions} of one task for one resource. */
public final class TaskMethod {
    private static final Logger LOG = LoggerFactory.getLogger(TaskMethod.class);

    /**
     * What one reconciliation has decided.
     *
     * @param waiters those who wait for the status that this reconciliation writes
     * @param arguments those of an attempt that it may start
     * @param subject null to keep the stored one
     */
    record Decision(
            Facts facts,
            Transition transition,
            List<CompletableFuture<Boolean>> waiters,
            @Nullable Arguments arguments,
            @Nullable TaskSubject subject) {
        Optional<TaskRecord> record() {
            return Optional.ofNullable(transition.record());
        }

        boolean beginsAttemptOrRun() {
            return facts.stored() == null || transition.startsAttempt();
        }

        Decision withSubject(TaskSubject current) {
            return new Decision(facts, transition, waiters, arguments, current);
        }
    }

    private final Step step;
    private final TaskTransitions transitions;
    private final TaskCalls calls;
    private TaskPhase phase = TaskPhase.INITIAL;
    private @Nullable TaskAttempt lastAttempt;
    private @Nullable Object unstoredStatus;

    public TaskMethod(Step step, TaskTransitions transitions, TaskCalls calls) {
        this.step = step;
        this.transitions = transitions;
        this.calls = calls;
    }

    Decision advance(HasMetadata resource, Instant now) throws Exception {
        TaskRecord stored = storedRecord(resource).orElse(null);
        boolean finished = stored != null && stored.isFinished();
        if (finished) {
            lastAttempt = null;
            // Another replica, or a write whose response was lost, may have stored the final status.
            unstoredStatus = phase instanceof TaskPhase.Idle ? unstoredStatus : null;
        } else if (stored != null && stored.run().number() != phase.history().run()) {
            lastAttempt = null;
            unstoredStatus = null;
        }
        TaskAttempt attempt = phase instanceof TaskPhase.Running ? lastAttempt : null;
        // In this order, because the thread sets its value before it waits or ends.
        List<CompletableFuture<Boolean>> waiters = attempt == null ? List.of() : attempt.statusWriteWaiters();
        CallState call = attempt == null
                ? calls.stateOfEarlierCall(step, resource)
                : attempt.runningCall().state();
        if (attempt != null && !step.isVoid()) {
            unstoredStatus = attempt.runningCall().latestValue().orElse(null);
        }
        StatusVerdict verdict = finished || call instanceof CallState.Active
                ? StatusVerdict.UNFINISHED
                : calls.readStatus(step, resource, latestResult(resource).orElse(null));
        String request = calls.requestOf(step, resource);
        Facts facts = new Facts(
                stored,
                call,
                attempt != null && attempt.isQueued(),
                lastAttempt == null ? null : lastAttempt.requestedDeadline(),
                (!finished || !request.isEmpty()) && calls.isCancelled(step, resource),
                verdict,
                request,
                now);
        Transition transition = transitions.advance(phase, facts);
        phase = transition.phase();
        if (attempt != null && transition.cancelsAttempt()) {
            attempt.cancel();
        }
        return new Decision(
                facts,
                transition,
                attempt != null && attempt.runningCall().isInterrupted() ? List.of() : waiters,
                null,
                null);
    }

    /** Decides as if the task had never run. The status is that of the earlier run, so it says nothing about this one. */
    Decision startOver(HasMetadata resource, Instant now) {
        unstoredStatus = null;
        Facts facts = new Facts(
                null,
                calls.stateOfEarlierCall(step, resource),
                false,
                null,
                calls.isCancelled(step, resource),
                StatusVerdict.UNFINISHED,
                calls.requestOf(step, resource),
                now);
        Transition transition = transitions.advance(TaskPhase.INITIAL, facts);
        phase = transition.phase();
        return new Decision(facts, transition, List.of(), null, null);
    }

    /** Returns whether the stored run was against other external work. */
    boolean isOutdated(HasMetadata resource, TaskSubject current) {
        return TaskCondition.readSubject(step, calls.conditionsOf(resource))
                .filter(current::replaces)
                .isPresent();
    }

    /** Returns whether an attempt has ended by itself, and no reconciliation has stored how. */
    public boolean hasUnstoredOutcome() {
        return phase instanceof TaskPhase.OutcomeNotStored
                || (phase instanceof TaskPhase.Running
                        && lastAttempt != null
                        && lastAttempt.runningCall().isFinished()
                        && !lastAttempt.runningCall().isInterrupted());
    }

    /** A {@code @Ready} method would have to judge the outcome, and takes the resource. */
    boolean hasOutcomeThatNeedsNoSpec() {
        return hasUnstoredOutcome() && calls.plan().findReadinessStep(step).isEmpty();
    }

    boolean needsArguments(Decision decision) {
        return transitions.mayAnnounce(decision.transition(), decision.facts());
    }

    Decision announce(Decision decision, Arguments arguments, HasMetadata resource) {
        Transition transition = transitions.announce(decision.transition(), calls.digest(arguments), decision.facts());
        phase = transition.phase();
        Arguments given = hasStatusOfEarlierRun(decision.facts().stored() == null, resource)
                ? arguments.with(Input.Resource.class, calls.withoutStatus(arguments.resource()))
                : arguments;
        return new Decision(decision.facts(), transition, decision.waiters(), given, null);
    }

    /** The checkpoints of a run against other external work would make this run skip its own. */
    private boolean hasStatusOfEarlierRun(boolean firstDecision, HasMetadata resource) {
        List<Condition> stored = calls.conditionsOf(resource);
        return !step.isVoid()
                && unstoredStatus == null
                && TaskCondition.readSubject(step, stored)
                        .filter(subject -> firstDecision || subject.awaitsStatus())
                        .isPresent();
    }

    StepOutcome outcome(Decision decision, HasMetadata resource) {
        StepOutcome outcome = transitions.outcome(
                decision.transition(),
                decision.facts(),
                step.isVoid() ? Done.INSTANCE : latestResult(resource).orElse(null));
        boolean failed = decision.record().flatMap(TaskRecord::failure).isPresent();
        return failed && outcome.result() instanceof StepResult.Unavailable(Problem cause)
                ? StepOutcome.unavailable(TaskRemedy.addTo(cause, calls.plan(), step, resource))
                        .and(outcome.report().requeue())
                : outcome;
    }

    List<Condition> conditions(Decision decision, HasMetadata resource) {
        if (!(decision.transition().record() instanceof TaskRecord record)) {
            return List.of();
        }
        List<Condition> stored = calls.conditionsOf(resource);
        List<Condition> conditions = new ArrayList<>(TaskCondition.write(step, record, stored));
        Optional.ofNullable(decision.subject())
                .or(() -> TaskCondition.readSubject(step, stored))
                .map(subject -> subject.awaitingStatus(
                        hasStatusOfEarlierRun(decision.facts().stored() == null, resource)))
                .ifPresent(subject -> conditions.add(TaskCondition.write(step, subject)));
        return conditions;
    }

    /** Lets the {@code @Ready} method of a task that has succeeded reject a later status. */
    Report validateStatus(Decision decision, HasMetadata resource, @Nullable Object reported) throws Exception {
        return decision.record().filter(TaskMethod::hasSucceeded).isPresent()
                        && calls.readStatus(
                                        step,
                                        resource,
                                        reported != null
                                                ? reported
                                                : latestResult(resource).orElse(null))
                                instanceof StatusVerdict.Failed failed
                ? Report.of(failed.cause())
                : Report.EMPTY;
    }

    /** @param accepted false if the API server rejected the reported status, so that only the conditions were written */
    void onStatusWritten(Decision decision, HasMetadata resource, boolean accepted) {
        if (decision.record().isEmpty()) {
            return;
        }
        TaskRecord stored = storedRecord(resource)
                .orElseThrow(() -> new InvalidResultException(
                        "a task stores its outcome in status.conditions; add them to the CRD"));
        if (decision.facts().stored() instanceof TaskRecord before && !before.isFinished()) {
            stored.failure()
                    .ifPresent(cause ->
                            LOG.warn("{} failed ({}): {}", Kind.describe(resource), cause.reason(), cause.message()));
        }
        if (accepted) {
            unstoredStatus = null;
        }
        decision.waiters().forEach(waiter -> waiter.complete(accepted));
        if (decision.transition().startsAttempt()) {
            if (stored.state() != TaskRecord.State.RUNNING) {
                return;
            }
            TaskAttempt attempt = new TaskAttempt(stored, lastAttempt);
            calls.start(attempt, Objects.requireNonNull(decision.arguments()), resource);
            lastAttempt = attempt;
        }
        phase = transitions.stored(decision.transition());
    }

    /** Returns the status that the task has reported and that may not be stored yet. */
    Optional<Object> reportedStatus() {
        return Optional.ofNullable(unstoredStatus);
    }

    /** Returns what an {@code Optional} parameter receives. */
    public Optional<Object> latestResult(HasMetadata resource) {
        return step.isVoid()
                ? storedRecord(resource).filter(TaskMethod::hasSucceeded).map(any -> Done.INSTANCE)
                : reportedStatus()
                        .or(() -> Optional.<Object>ofNullable(((CustomResource<?, ?>) resource).getStatus())
                                .filter(any -> !hasStatusOfEarlierRun(false, resource)));
    }

    TaskState<Object> toTaskState(Decision decision, HasMetadata resource) {
        return new TaskState<>(
                step.isVoid() ? Optional.empty() : latestResult(resource),
                decision.record().map(TaskRecord::failedAttempts).orElse(0),
                decision.record().flatMap(TaskRecord::failure));
    }

    private Optional<TaskRecord> storedRecord(HasMetadata resource) {
        return TaskCondition.read(step, calls.conditionsOf(resource));
    }

    private static boolean hasSucceeded(TaskRecord record) {
        return record.state() == TaskRecord.State.SUCCEEDED;
    }
}
