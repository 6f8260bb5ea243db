package io.davit.operator.runtime.reconcile;

import io.davit.operator.Done;
import io.davit.operator.Now;
import io.davit.operator.Stalled;
import io.davit.operator.TaskState;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machine of a {@code @Task} method for one resource. A reconciliation calls {@link #refreshState}, writes the
 * resulting condition and status, and then calls {@link #onStatusWritten}, so an attempt starts only after it has been recorded.
 */
final class TaskMethod {
    private static final Logger LOG = LoggerFactory.getLogger(TaskMethod.class);
    private static final String CANCEL_ANNOTATION = "davit.io/cancel";
    private static final String RESTARTED_REASON = "OperatorRestarted";
    private static final String OPERATOR_STOPPED_MESSAGE_PREFIX = "the operator stopped ";
    private static final String CRASH_TROUBLESHOOTING_HINT =
            "if its container was OOMKilled, raise resources.limits.memory; otherwise see kubectl logs --previous";

    private final OperatorContext<?> operator;
    private final Key key;
    private final Step step;
    private @Nullable TaskAttempt runningAttempt;
    private @Nullable CallFailure lastFailure;
    private @Nullable Instant waitingSince;
    private @Nullable Instant deadline;
    private long lastArgumentsDigest;

    /** The outcome of an attempt, and the status that it reported, until they are stored. */
    private @Nullable TaskCondition pendingOutcome;

    private @Nullable Object pendingStatus;

    /** Whether a write may have announced an attempt that did not start, which must not count as a crash. */
    private boolean attemptStartMaybeWritten;

    // What the current reconciliation has decided.
    private @Nullable TaskCondition condition;
    private Object @Nullable [] pendingArguments;
    private List<CompletableFuture<Boolean>> statusWriteWaiters = List.of();

    TaskMethod(OperatorContext<?> operator, Key key, Step step) {
        this.operator = operator;
        this.key = key;
        this.step = step;
    }

    /** Takes in what has happened since the last reconciliation. This does not need the method's arguments. */
    void refreshState(HasMetadata resource, Now now) throws Exception {
        pendingArguments = null;
        statusWriteWaiters = List.of();
        condition = storedCondition(resource).orElse(null);
        TaskCondition current = condition == null ? TaskCondition.initial(now.instant()) : condition;
        if (current.isFinished() && (runningAttempt != null || pendingOutcome != null)) {
            // Another replica, or a write whose response was lost, has stored the final status.
            runningAttempt = null;
            pendingStatus = null;
        }
        if (runningAttempt != null) {
            observeAttempt(runningAttempt, resource, current, now);
        }
        if (current.isFinished() || runningAttempt != null) {
            return;
        }
        TaskCondition next = pendingOutcome != null ? pendingOutcome : conditionWhenNotRunning(resource, current, now);
        if (condition != null || pendingOutcome != null || next.isFinished()) {
            condition = next;
        }
    }

    private void observeAttempt(TaskAttempt running, HasMetadata resource, TaskCondition current, Now now)
            throws Exception {
        Call call = running.runningCall();
        // In this order, because the thread sets the value before it waits or ends.
        statusWriteWaiters = running.statusWriteWaiters();
        boolean finished = call.isFinished();
        pendingStatus = step.isVoid() ? null : call.latestValue().orElse(null);
        deadline = running.requestedDeadline().orElse(deadline);
        if (call.isInterrupted()) {
            statusWriteWaiters = List.of();
        }
        if (!finished) {
            findCancellationCause(resource, current, now).ifPresent(running::cancel);
            if (!call.isInterrupted()) {
                condition = current.withRunning(!running.isQueued());
            }
            return;
        }
        if (call.isInterrupted()) {
            pendingOutcome = running.cancellationCause()
                    .map(cause -> failedCondition(current, cause, now))
                    .orElse(null);
        } else if (call.failure() instanceof Exception thrown) {
            waitingSince = thrown instanceof Waiting ? running.waitingSince().orElse(now.instant()) : null;
            pendingOutcome = conditionAfterException(thrown, current, now);
        } else {
            pendingOutcome =
                    readOutcomeFromStatus(resource, current, now).orElseGet(() -> current.asSucceeded(now.instant()));
        }
        runningAttempt = null;
    }

    private TaskCondition conditionAfterException(Exception thrown, TaskCondition current, Now now) {
        if (thrown instanceof Stalled stalled) {
            return failedCondition(current, stalled, now);
        }
        lastFailure = CallFailure.of(operator, key, step, thrown, lastFailure);
        if (thrown instanceof Waiting) {
            return current.withRunning(false);
        }
        TaskCondition next = current.withFailedAttempt(lastFailure.problem().message());
        return hasExhaustedAttempts(next) ? next.asFailed("BackoffLimitExceeded", next.message(), now.instant()) : next;
    }

    private TaskCondition conditionWhenNotRunning(HasMetadata resource, TaskCondition current, Now now)
            throws Exception {
        if (operator.backgroundWork().isRunning(key, step)) {
            return current; // a call from before a shard moved is still stopping
        }
        Optional<TaskCondition> finished = readOutcomeFromStatus(resource, current, now)
                .or(() -> findCancellationCause(resource, current, now)
                        .map(cause -> failedCondition(current, cause, now)));
        if (finished.isPresent() || !current.isRunning() || attemptStartMaybeWritten) {
            return finished.orElse(current.withRunning(false));
        }
        TaskCondition next = current.withFailedAttempt(OPERATOR_STOPPED_MESSAGE_PREFIX
                + "during the previous attempt, this is attempt %d of %d; %s"
                        .formatted(
                                current.failedAttempts() + 2,
                                step.taskAnnotation().attempts(),
                                CRASH_TROUBLESHOOTING_HINT));
        return hasExhaustedAttempts(next)
                ? next.asFailed(
                        RESTARTED_REASON,
                        OPERATOR_STOPPED_MESSAGE_PREFIX
                                + "during the last of %d attempts; %s"
                                        .formatted(next.failedAttempts(), CRASH_TROUBLESHOOTING_HINT),
                        now.instant())
                : next;
    }

    private boolean hasExhaustedAttempts(TaskCondition current) {
        return current.failedAttempts() >= step.taskAnnotation().attempts();
    }

    private static TaskCondition failedCondition(TaskCondition current, Stalled cause, Now now) {
        return current.asFailed(cause.reason(), String.valueOf(cause.getMessage()), now.instant());
    }

    private Optional<Stalled> findCancellationCause(HasMetadata resource, TaskCondition current, Now now) {
        String field = step.taskAnnotation().cancelledBy();
        if (Annotations.isTrue(resource, CANCEL_ANNOTATION)
                || (!field.isEmpty()
                        && operator.api()
                                .tree(resource)
                                .at("/" + field.replace('.', '/'))
                                .asBoolean())) {
            return Optional.of(new Stalled("Cancelled", "the task was cancelled"));
        }
        return Optional.ofNullable(deadline)
                .or(() -> step.deadline().map(current.transitionTime()::plus))
                .filter(now::reached)
                .map(time -> new Stalled(
                        "DeadlineExceeded",
                        "the task did not finish by " + time
                                + (lastFailure == null
                                        ? ""
                                        : "; last error: "
                                                + lastFailure.problem().message())));
    }

    /** Returns the outcome that the task's {@code @Ready} method reads from the latest status. */
    private Optional<TaskCondition> readOutcomeFromStatus(HasMetadata resource, TaskCondition current, Now now)
            throws Exception {
        try {
            return isReady(resource, latestResult(resource).orElse(null))
                    ? Optional.of(current.asSucceeded(now.instant()))
                    : Optional.empty();
        } catch (Stalled e) {
            return Optional.of(failedCondition(current, e, now));
        }
    }

    private boolean isReady(HasMetadata resource, @Nullable Object value) throws Exception {
        Step ready = operator.plan().findReadinessStep(step).orElse(null);
        return ready != null
                && value != null
                && Boolean.TRUE.equals(operator.invoker().call(ready, new Object[] {resource, value}));
    }

    /** Lets the {@code @Ready} method of a task that has succeeded reject a later status. */
    void validateReportedStatus(HasMetadata resource, @Nullable Object reported) throws Exception {
        if (condition != null && condition.hasSucceeded()) {
            isReady(
                    resource,
                    reported != null ? reported : latestResult(resource).orElse(null));
        }
    }

    /**
     * Returns the result of a task that has succeeded, and otherwise announces an attempt if one is due.
     *
     * @throws ArgumentResolver.UnresolvedArgumentException if the task has failed or has not finished
     */
    @Nullable
    Object resolveResult(HasMetadata resource, Callable<Object[]> arguments, Now now, Problems problems)
            throws Exception {
        TaskCondition current = condition == null ? TaskCondition.initial(now.instant()) : condition;
        if (current.hasSucceeded()) {
            return step.isVoid() ? Done.INSTANCE : latestResult(resource).orElse(null);
        }
        if (current.isFinished()) {
            throw new ArgumentResolver.UnresolvedArgumentException(
                    new Problem(null, Severity.STALLED, current.reason(), "failed: " + current.message()));
        }
        if (runningAttempt == null && !operator.backgroundWork().isRunning(key, step)) {
            Object[] resolved = arguments.call();
            long digest = ArgumentDigest.compute(operator.api(), step, resolved);
            boolean due = lastFailure == null || lastFailure.isRetryDue(now) || digest != lastArgumentsDigest;
            if (lastFailure != null && (!due || pendingOutcome != null)) {
                // The next attempt must find the last report of this one in its resource.
                if (due) {
                    now.reached(now.instant().plusMillis(1));
                }
                findCancellationCause(resource, current, now); // schedules the deadline
                throw new ArgumentResolver.UnresolvedArgumentException(lastFailure.problem());
            }
            lastArgumentsDigest = digest;
            pendingArguments = resolved;
            attemptStartMaybeWritten |=
                    storedCondition(resource).filter(TaskCondition::isRunning).isEmpty();
            condition = current.withRunning(true);
        }
        problems.add(ExternalMethod.inProgressProblem(step));
        if (current.message().startsWith(OPERATOR_STOPPED_MESSAGE_PREFIX)) {
            problems.add(new Problem(null, Severity.WAITING, RESTARTED_REASON, current.message()));
        }
        throw new ArgumentResolver.UnresolvedArgumentException(ExternalMethod.inProgressProblem(step));
    }

    /** Returns the status that the task has reported and that may not be stored yet. */
    Optional<Object> reportedStatus() {
        return Optional.ofNullable(pendingStatus);
    }

    Optional<Condition> condition() {
        return Optional.ofNullable(condition).map(each -> each.toCondition(step));
    }

    /** Returns what an {@code Optional} parameter receives. */
    Optional<Object> latestResult(HasMetadata resource) {
        return step.isVoid()
                ? storedCondition(resource).filter(TaskCondition::hasSucceeded).map(any -> Done.INSTANCE)
                : reportedStatus().or(() -> Optional.ofNullable(((CustomResource<?, ?>) resource).getStatus()));
    }

    TaskState<Object> toTaskState(HasMetadata resource) {
        Optional<TaskCondition> current = Optional.ofNullable(condition);
        return new TaskState<>(
                step.isVoid() ? Optional.empty() : latestResult(resource),
                current.map(TaskCondition::failedAttempts).orElse(0),
                current.flatMap(TaskCondition::failure));
    }

    /**
     * Acts on a successful status write.
     *
     * @param accepted false if the API server rejected the reported status, so that only the conditions were written
     */
    void onStatusWritten(HasMetadata before, HasMetadata after, boolean accepted) {
        if (condition == null) {
            return;
        }
        TaskCondition stored = storedCondition(after)
                .orElseThrow(() -> new InvalidResultException(
                        "a task stores its outcome in status.conditions; add them to the CRD"));
        if (storedCondition(before).filter(each -> !each.isFinished()).isPresent()) {
            stored.failure()
                    .ifPresent(cause ->
                            LOG.warn("{} failed ({}): {}", Kind.describe(after), cause.reason(), cause.message()));
        }
        pendingOutcome = null;
        attemptStartMaybeWritten = false;
        if (accepted) {
            pendingStatus = null;
        }
        statusWriteWaiters.forEach(waiter -> waiter.complete(accepted));
        if (pendingArguments != null && stored.isRunning()) {
            TaskAttempt next = new TaskAttempt(stored, waitingSince);
            next.start(operator, step, pendingArguments, after);
            runningAttempt = next;
        }
        pendingArguments = null;
    }

    private Optional<TaskCondition> storedCondition(HasMetadata resource) {
        return TaskCondition.find(step, operator.statusWriter().storedConditions(resource));
    }
}
