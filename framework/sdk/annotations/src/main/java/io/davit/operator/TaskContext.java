package io.davit.operator;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * A parameter that gives a {@link Task} method access to its current attempt.
 *
 * @param <S> the method's return type
 */
public interface TaskContext<S> extends Progress<S> {
    /**
     * Reports a status and blocks until it is stored. A later attempt finds it in the resource.
     *
     * @throws IllegalStateException if the API server rejects the status
     */
    void checkpoint(S status) throws InterruptedException;

    /** Returns the number of this attempt, starting at 1. */
    int attempt();

    /** Returns when the first attempt started. */
    Instant startTime();

    /** Returns when the method first threw {@link Waiting} since the last checkpoint and the start of the operator. */
    Optional<Instant> waitingSince();

    /** Sets the deadline for this resource, instead of {@link Task#deadline}. Call it at the start of each attempt. */
    void deadline(Instant deadline);

    /**
     * Runs an action that waits for the task's turn, such as acquiring a semaphore. A crash of the operator in the
     * meantime uses up no attempt. If the action returns, so does this method.
     */
    <T> T queued(Callable<T> wait) throws Exception;
}
