package io.davit.locations;

import io.davit.crds.backup.Failure;
import io.davit.operator.Stalled;
import io.davit.operator.TaskContext;
import io.davit.operator.TaskState;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Runs one attempt of a task, and has transient failures retried until they have persisted for an hour. */
public final class TaskRetries<S> {

    private static final Duration RETRY_TIMEOUT = Duration.ofHours(1);
    private static final Duration MIN_BACKOFF = Duration.ofSeconds(5);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(5);

    /** An attempt that makes progress for this long shows that earlier failures have passed. */
    private static final Duration RECOVERY_THRESHOLD = Duration.ofMinutes(10);

    private final TaskContext<S> taskContext;
    private final InstantSource clock;
    private final Instant startTime;
    private volatile @Nullable S statusAfterRecovery;

    public TaskRetries(TaskContext<S> taskContext, InstantSource clock) {
        this.taskContext = taskContext;
        this.clock = clock;
        this.startTime = clock.instant();
    }

    public void report(S status) {
        taskContext.report(status);
        if (clock.instant().isAfter(startTime.plus(RECOVERY_THRESHOLD))) {
            statusAfterRecovery = status;
        }
    }

    /** Stores a step that later attempts do not repeat. The hour starts again. */
    public void checkpoint(S status) {
        try {
            taskContext.checkpoint(status);
            statusAfterRecovery = null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Waiting("Interrupted", "interrupted while storing the status");
        }
    }

    /**
     * Runs the work.
     *
     * @throws Waiting if a retry may succeed
     * @throws Stalled if the task has failed
     */
    public S run(HasMetadata resource, Callable<S> work) {
        try {
            return work.call();
        } catch (Exception e) {
            FailureCause cause = FailureCause.of(e);
            if (e instanceof InterruptedException || Thread.currentThread().isInterrupted()) {
                // The task was canceled, or the operator is stopping, so the work itself has not failed.
                throw new Waiting("Interrupted", cause.message());
            }
            Optional.ofNullable(statusAfterRecovery).ifPresent(this::checkpoint);
            Duration failing = taskContext
                    .waitingSince()
                    .map(since -> Duration.between(since, clock.instant()))
                    .orElse(Duration.ZERO);
            if (!cause.retryable() || failing.compareTo(RETRY_TIMEOUT) > 0) {
                throw new Stalled(cause.reason(), cause.message());
            }
            throw cause.toRequeueException(resource)
                    .retryAfter(Duration.ofSeconds(
                            Math.clamp(failing.toSeconds() / 2, MIN_BACKOFF.toSeconds(), MAX_BACKOFF.toSeconds())));
        }
    }

    /** Returns the failure of a task as it appears in a status. */
    public static Optional<Failure> toStatusFailure(TaskState<?> state) {
        return state.failure().map(cause -> new Failure(cause.time(), cause.reason(), cause.message()));
    }
}
