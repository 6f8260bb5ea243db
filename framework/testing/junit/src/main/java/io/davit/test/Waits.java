package io.davit.test;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Waits for a test's expectations, and reports the actual state on timeout. */
final class Waits {

    private static final int FIRST_POLL_MILLIS = 2;
    private static final int POLL_MILLIS = 10;
    private static final int SHORT_WAIT_MILLIS = 100;

    private final TestRun run;
    private final ObjectAccess objects;

    Waits(TestRun run) {
        this.run = run;
        this.objects = run.objects();
    }

    /**
     * Watches the object until the expectation is met, and returns its latest state.
     *
     * @param fallback completes the failure message "WebPage hello …", such as {@code is not ready}
     */
    @Nullable
    GenericKubernetesResource until(ObjectRef objectRef, Expectation expectation, String fallback) {
        AtomicReference<String> actualState = new AtomicReference<>("its state is unknown");
        CompletableFuture<List<GenericKubernetesResource>> satisfied = objects.resource(objectRef)
                .informOnCondition(objects -> {
                    Optional<String> unmet =
                            expectation.describeMismatch(objects.isEmpty() ? null : objects.getFirst());
                    unmet.ifPresent(actualState::set);
                    return unmet.isEmpty();
                });
        long startTime = System.nanoTime();
        int times = 1;
        try {
            while (true) {
                DeniedRequests.assertNone(run.operators());
                Optional<List<GenericKubernetesResource>> objects = await(satisfied);
                if (objects.isPresent()) {
                    return objects.get().isEmpty() ? null : objects.get().getFirst();
                }
                if (System.nanoTime() - startTime > times * run.timeout().toNanos()) {
                    if (!run.operators().tryUnblock()) {
                        throw new AssertionError("%s %s after %s: %s%s"
                                .formatted(
                                        objectRef,
                                        fallback,
                                        formatTimeout(times),
                                        actualState,
                                        new FailureDiagnostics(run).describe(objectRef)));
                    }
                    times++;
                }
            }
        } finally {
            satisfied.cancel(true);
        }
    }

    /** Waits only briefly, so that a denied operator request fails the test without using up the timeout. */
    private static <T> Optional<T> await(CompletableFuture<T> satisfied) {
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
    void untilIdle() {
        untilIdle(run.operators().requiredIdleChecks());
    }

    /**
     * @param requiredChecks the required number of consecutive idle checks
     */
    void untilIdle(int requiredChecks) {
        long startTime = System.nanoTime();
        int times = 1;
        for (int idleChecks = 0;
                idleChecks < requiredChecks;
                idleChecks = run.operators().isIdle() ? idleChecks + 1 : 0) {
            DeniedRequests.assertNone(run.operators());
            if (System.nanoTime() - startTime > times * run.timeout().toNanos()) {
                if (!run.operators().tryUnblock()) {
                    throw new AssertionError("the operators are still busy after " + formatTimeout(times)
                            + new FailureDiagnostics(run).describeOperators());
                }
                times++;
            }
            try {
                Thread.sleep(idleChecks == 0 ? FIRST_POLL_MILLIS : POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted while waiting for the operators", e);
            }
        }
        new FailureDiagnostics(run).findWriteLoop().ifPresent(fight -> {
            throw new AssertionError("the operators are idle only because a write loop was throttled: " + fight);
        });
    }

    private String formatTimeout(int times) {
        return times * run.timeout().toMillis() / 1000.0 + " s";
    }
}
