package io.davit.operator.runtime.reconcile.task;

import io.davit.operator.TaskContext;
import io.davit.operator.runtime.reconcile.call.Call;
import io.davit.operator.runtime.reconcile.call.CallState;
import io.davit.operator.runtime.reconcile.step.Failure;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** One running attempt of a task. Its thread hands checkpoints to the reconciliation, which writes the status. */
final class TaskAttempt implements TaskContext<Object> {
    private final TaskRecord record;
    private final CompletableFuture<Call> callFuture = new CompletableFuture<>();
    private final List<CompletableFuture<Boolean>> statusWriteWaiters = new CopyOnWriteArrayList<>();
    private volatile @Nullable Instant waitingSince;
    private volatile @Nullable Instant deadline;
    private volatile boolean queued;
    private volatile boolean cancelled;

    /** @param previous the last attempt of this replica, whose deadline and waiting time carry over */
    TaskAttempt(TaskRecord record, @Nullable TaskAttempt previous) {
        this.record = record;
        if (previous != null) {
            deadline = previous.deadline;
            waitingSince = previous.runningCall().state() instanceof CallState.Failed failed
                    ? (failed.failure().type() == Failure.Type.WAITING
                            ? previous.waitingSince().orElse(failed.time())
                            : null)
                    : previous.waitingSince;
        }
    }

    void attach(Call call) {
        callFuture.complete(call);
    }

    Call runningCall() {
        return callFuture.join();
    }

    boolean isQueued() {
        return queued;
    }

    @Nullable
    Instant requestedDeadline() {
        return deadline;
    }

    void cancel() {
        cancelled = true;
        runningCall().interrupt();
    }

    boolean isCancelled() {
        return cancelled;
    }

    /** Returns who waits for the next status write. Each is completed with whether the status was accepted. */
    List<CompletableFuture<Boolean>> statusWriteWaiters() {
        return List.copyOf(statusWriteWaiters);
    }

    @Override
    public void report(Object status) {
        runningCall().reportProgress(status);
    }

    @Override
    public void checkpoint(Object status) throws InterruptedException {
        report(status);
        if (!awaitStatusWrite()) {
            throw new IllegalStateException("the API server rejected the checkpoint; it must be a valid status");
        }
        waitingSince = null;
    }

    private boolean awaitStatusWrite() throws InterruptedException {
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        statusWriteWaiters.add(written);
        try {
            if (runningCall().isInterrupted()) {
                throw new InterruptedException();
            }
            runningCall().enqueueForProgress();
            return written.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } finally {
            statusWriteWaiters.remove(written);
        }
    }

    @Override
    public int attempt() {
        return record.failedAttempts() + 1;
    }

    @Override
    public Instant startTime() {
        return record.time();
    }

    @Override
    public Optional<Instant> waitingSince() {
        return Optional.ofNullable(waitingSince);
    }

    @Override
    public void deadline(Instant time) {
        deadline = time;
        runningCall().enqueueForProgress();
    }

    @Override
    public <T> T queued(Callable<T> wait) throws Exception {
        queued = true;
        runningCall().enqueueForProgress();
        T result;
        try {
            result = wait.call();
        } finally {
            queued = false;
        }
        try {
            awaitStatusWrite();
        } catch (InterruptedException e) {
            // The caller must get the chance to release what it has acquired.
            Thread.currentThread().interrupt();
        }
        return result;
    }
}
