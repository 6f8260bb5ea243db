package io.davit.test;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Waits for a test's expectations, and reports the actual state on timeout. */
final class ClusterWaiter {

    private static final int BUSY_POLL_INTERVAL_MILLIS = 2;
    private static final int IDLE_POLL_INTERVAL_MILLIS = 10;
    private static final int SHORT_WAIT_MILLIS = 100;

    private final TestRun testRun;
    private final GenericResourceClient genericClient;

    ClusterWaiter(TestRun testRun) {
        this.testRun = testRun;
        this.genericClient = testRun.objectAccess();
    }

    /**
     * Watches the object until the expectation is met, and returns its latest state.
     *
     * @param failureDescription completes the failure message "WebPage hello …", such as {@code is not ready}
     */
    @Nullable
    GenericKubernetesResource awaitExpectation(
            ObjectRef objectRef, Expectation expectation, String failureDescription) {
        AtomicReference<String> actualState = new AtomicReference<>("its state is unknown");
        CompletableFuture<List<GenericKubernetesResource>> satisfied = genericClient
                .resource(objectRef)
                .informOnCondition(objects -> {
                    Optional<String> unmet =
                            expectation.describeMismatch(objects.isEmpty() ? null : objects.getFirst());
                    unmet.ifPresent(actualState::set);
                    return unmet.isEmpty();
                });
        long startTime = System.nanoTime();
        WaitLimit limit = testRun.operators().limitObjectWait(testRun.timeout());
        try {
            while (true) {
                DeniedRequests.assertNone(testRun.operators());
                Optional<List<GenericKubernetesResource>> objects = awaitBriefly(satisfied);
                testRun.invariants().check();
                if (objects.isPresent()) {
                    return objects.get().isEmpty() ? null : objects.get().getFirst();
                }
                Optional<Duration> timeout =
                        satisfied.isDone() ? Optional.empty() : limit.timedOutAfter(elapsedSince(startTime));
                if (timeout.isPresent()) {
                    throw new AssertionError("%s %s after %s: %s%s"
                            .formatted(
                                    objectRef,
                                    failureDescription,
                                    format(timeout.get()),
                                    actualState,
                                    new FailureDiagnostics(testRun).describe(objectRef)));
                }
            }
        } finally {
            satisfied.cancel(true);
        }
    }

    /** Waits only briefly, so that a denied operator request fails the test without using up the timeout. */
    private static <T> Optional<T> awaitBriefly(CompletableFuture<T> satisfied) {
        try {
            return Optional.of(satisfied.get(SHORT_WAIT_MILLIS, TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for an object", e);
        } catch (ExecutionException e) {
            throw KubernetesClientException.launderThrowable(e.getCause());
        }
    }

    /** Polls, because idleness cannot be watched. */
    void awaitIdle() {
        awaitIdle(testRun.operators().requiredIdleChecks());
    }

    /**
     * @param requiredChecks the required number of consecutive idle checks
     */
    void awaitIdle(int requiredChecks) {
        long startTime = System.nanoTime();
        WaitLimit limit = testRun.operators().limitIdleWait(testRun.timeout());
        for (int idleChecks = 0;
                idleChecks < requiredChecks;
                idleChecks = testRun.operators().isIdle() ? idleChecks + 1 : 0) {
            DeniedRequests.assertNone(testRun.operators());
            Optional<Duration> timeout = limit.timedOutAfter(elapsedSince(startTime));
            if (timeout.isPresent() && idleChecks == 0) {
                throw new AssertionError("the operators are still busy after " + format(timeout.get())
                        + new FailureDiagnostics(testRun).describeOperators());
            }
            try {
                Thread.sleep(idleChecks == 0 ? BUSY_POLL_INTERVAL_MILLIS : IDLE_POLL_INTERVAL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted while waiting for the operators", e);
            }
        }
        new FailureDiagnostics(testRun).findWriteLoop().ifPresent(writeLoop -> {
            throw new AssertionError("the operators are idle only because a write loop was throttled: " + writeLoop);
        });
    }

    private static Duration elapsedSince(long startTime) {
        return Duration.ofNanos(System.nanoTime() - startTime);
    }

    private static String format(Duration time) {
        return time.toMillis() / 1000.0 + " s";
    }
}
