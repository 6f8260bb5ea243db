package io.davit.operator.runtime.reconcile;

import io.davit.operator.Now;
import io.davit.operator.Stalled;
import io.davit.operator.TaskContext;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One running attempt of a task. Its thread hands checkpoints to the reconciliation, which writes the status. */
final class TaskAttempt implements TaskContext<Object> {
    private static final Logger LOG = LoggerFactory.getLogger(TaskAttempt.class);

    private final TaskCondition condition;
    private final CompletableFuture<Call> callFuture = new CompletableFuture<>();
    private final List<CompletableFuture<Boolean>> statusWriteWaiters = new CopyOnWriteArrayList<>();
    private volatile @Nullable Instant waitingSince;
    private volatile @Nullable Instant deadline;
    private volatile boolean queued;
    private volatile @Nullable Stalled cancellationCause;

    TaskAttempt(TaskCondition condition, @Nullable Instant waitingSince) {
        this.condition = condition;
        this.waitingSince = waitingSince;
    }

    /** @param stored the resource with the condition that announces this attempt */
    void start(OperatorContext<?> operator, Step step, Object[] arguments, HasMetadata stored) {
        Instant now = operator.clock().now();
        Object[] injected = ArgumentResolver.replaceArgument(
                step,
                ArgumentResolver.replaceArgument(step, arguments, Input.Progress.class, this),
                Input.Time.class,
                Now.at(now));
        Call started = operator.backgroundWork().startCall(Key.of(stored), step, now, self -> {
            try {
                return operator.invoker().callForValue(step, injected);
            } finally {
                if (self.isInterrupted()
                        && cancellationCause == null
                        && step.taskAnnotation().attempts() > 1) {
                    Thread.interrupted();
                    patchConditionToPending(operator, step, stored);
                }
            }
        });
        callFuture.complete(started);
        started.awaitOrContinueInBackground(Duration.ZERO);
        if (started.isFinished()) {
            started.enqueueForProgress();
        }
    }

    /** Records that the attempt stopped in an orderly way. During a shutdown, no reconciliation could do that. */
    private static void patchConditionToPending(OperatorContext<?> operator, Step step, HasMetadata started) {
        HasMetadata resource = operator.resourceCache()
                .get(Key.of(started))
                .<HasMetadata>map(each -> each)
                .orElse(started);
        String type = TaskCondition.conditionType(step);
        String path = "/status/conditions/"
                + operator.statusWriter().storedConditions(resource).stream()
                        .map(Condition::getType)
                        .toList()
                        .indexOf(type);
        List<Map<String, String>> patch = List.of(
                Map.of(
                        "op",
                        "test",
                        "path",
                        "/metadata/uid",
                        "value",
                        started.getMetadata().getUid()),
                Map.of("op", "test", "path", path + "/type", "value", type),
                Map.of("op", "test", "path", path + "/reason", "value", TaskCondition.RUNNING_REASON),
                Map.of("op", "replace", "path", path + "/reason", "value", TaskCondition.PENDING_REASON));
        Key key = Key.of(started);
        try {
            operator.api()
                    .sendIgnoringResponse(
                            "PATCH",
                            operator.kind().path(key.namespace(), key.name()) + "/status?fieldManager="
                                    + operator.plan().name(),
                            "application/json-patch+json",
                            patch);
        } catch (KubernetesClientException | NotLeadingException e) {
            LOG.debug("Could not record the interruption of {}: {}", step.name(), e.getMessage());
        }
    }

    Call runningCall() {
        return callFuture.join();
    }

    boolean isQueued() {
        return queued;
    }

    Optional<Instant> requestedDeadline() {
        return Optional.ofNullable(deadline);
    }

    void cancel(Stalled cause) {
        cancellationCause = cause;
        runningCall().interrupt();
    }

    Optional<Stalled> cancellationCause() {
        return Optional.ofNullable(cancellationCause);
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
        return condition.failedAttempts() + 1;
    }

    @Override
    public Instant startTime() {
        return condition.transitionTime();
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
