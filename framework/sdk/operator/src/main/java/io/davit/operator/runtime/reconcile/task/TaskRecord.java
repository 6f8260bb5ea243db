package io.davit.operator.runtime.reconcile.task;

import io.davit.operator.TaskState;
import io.davit.operator.runtime.event.CredentialRedactor;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The durable state of a task.
 *
 * @param time when the first attempt started or, once the task has finished, when it did
 * @param crashed whether the last failed attempt ended with the operator's process or Lease
 * @param reason why the task has failed; only rendered
 * @param message the cause of the last failure; only rendered
 */
public record TaskRecord(
        State state, int failedAttempts, boolean crashed, Instant time, String reason, String message, Run run) {

    static final String COMPLETED_MESSAGE = "The task has completed";

    /**
     * One of the runs of a task with {@code on}.
     *
     * @param request the digest of the value that requested it
     */
    public record Run(int number, String request) {
        /** The run of any other task. */
        public static final Run ONLY = new Run(0, "");
    }

    /** A replica that finds {@link #RUNNING} without a call knows that its predecessor crashed. */
    public enum State {
        PENDING,
        RUNNING,
        SUCCEEDED,
        FAILED
    }

    static TaskRecord initial(Run run, Instant now) {
        return new TaskRecord(State.PENDING, 0, false, now.truncatedTo(ChronoUnit.SECONDS), "", "", run);
    }

    public boolean isFinished() {
        return state == State.SUCCEEDED || state == State.FAILED;
    }

    Optional<TaskState.Failure> failure() {
        return state == State.FAILED ? Optional.of(new TaskState.Failure(time, reason, message)) : Optional.empty();
    }

    public TaskRecord withRunning(boolean running) {
        return new TaskRecord(running ? State.RUNNING : State.PENDING, failedAttempts, crashed, time, "", message, run);
    }

    TaskRecord withFailedAttempt(boolean byCrash, String cause) {
        return new TaskRecord(State.PENDING, failedAttempts + 1, byCrash, time, "", cause, run);
    }

    TaskRecord asSucceeded(Instant now) {
        return new TaskRecord(
                State.SUCCEEDED,
                failedAttempts,
                crashed,
                now.truncatedTo(ChronoUnit.SECONDS),
                "",
                COMPLETED_MESSAGE,
                run);
    }

    TaskRecord asFailed(String failureReason, String cause, Instant now) {
        return new TaskRecord(
                State.FAILED,
                failedAttempts,
                crashed,
                now.truncatedTo(ChronoUnit.SECONDS),
                failureReason,
                CredentialRedactor.redact(cause),
                run);
    }
}
