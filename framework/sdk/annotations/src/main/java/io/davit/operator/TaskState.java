package io.davit.operator;

import java.time.Instant;
import java.util.Optional;

/**
 * The state of a {@link Task}, for a parameter named after it. It is available whether or not the task has finished.
 * To learn whether the current run has succeeded, take an {@link Outcome} instead.
 *
 * @param <S> the task's return type
 * @param status the latest status
 * @param failedAttempts the number of attempts that ended with an exception or a crash
 * @param failure present if the task has failed permanently
 */
public record TaskState<S>(Optional<S> status, int failedAttempts, Optional<Failure> failure) {
    /** Why a task failed. The reason is a single CamelCase word. */
    public record Failure(Instant time, String reason, String message) {}
}
