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

    private static final int FIRST_PAUSE = 2;
    private static final int PAUSE = 10;
    private static final int GLANCE = 100;

    private final TestRun run;
    private final ObjectAccess objects;

    Waits(TestRun run) {
        this.run = run;
        this.objects = run.objects();
    }

    /**
     * Watches the object until the expectation is met, and returns its latest state.
     *
     * @param otherwise completes the failure message "WebPage hello …", such as {@code is not ready}
     */
    @Nullable
    GenericKubernetesResource until(ObjectRef objectRef, Expectation expectation, String otherwise) {
        AtomicReference<String> instead = new AtomicReference<>("its state is unknown");
        CompletableFuture<List<GenericKubernetesResource>> met = objects.at(objectRef)
                .informOnCondition(found -> {
                    Optional<String> unmet = expectation.unmet(found.isEmpty() ? null : found.getFirst());
                    unmet.ifPresent(instead::set);
                    return unmet.isEmpty();
                });
        long began = System.nanoTime();
        int times = 1;
        try {
            while (true) {
                DeniedRequests.refuse(run.operators());
                Optional<List<GenericKubernetesResource>> found = await(met);
                if (found.isPresent()) {
                    return found.get().isEmpty() ? null : found.get().getFirst();
                }
                if (System.nanoTime() - began > times * run.timeout().toNanos()) {
                    if (!run.operators().help()) {
                        throw new AssertionError("%s %s after %s: %s%s"
                                .formatted(
                                        objectRef,
                                        otherwise,
                                        seconds(times),
                                        instead,
                                        new FailureDiagnostics(run).about(objectRef)));
                    }
                    times++;
                }
            }
        } finally {
            met.cancel(true);
        }
    }

    /** Waits only briefly, so that a denied operator request fails the test without using up the timeout. */
    private static <T> Optional<T> await(CompletableFuture<T> met) {
        try {
            return Optional.of(met.get(GLANCE, TimeUnit.MILLISECONDS));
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
    void untilQuiet() {
        untilQuiet(run.operators().looks());
    }

    /**
     * @param looks the required number of consecutive idle checks
     */
    void untilQuiet(int looks) {
        long began = System.nanoTime();
        int times = 1;
        for (int quiet = 0; quiet < looks; quiet = run.operators().isQuiet() ? quiet + 1 : 0) {
            DeniedRequests.refuse(run.operators());
            if (System.nanoTime() - began > times * run.timeout().toNanos()) {
                if (!run.operators().help()) {
                    throw new AssertionError("the operators are still busy after " + seconds(times)
                            + new FailureDiagnostics(run).ofOperators());
                }
                times++;
            }
            try {
                Thread.sleep(quiet == 0 ? FIRST_PAUSE : PAUSE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted while waiting for the operators", e);
            }
        }
        new FailureDiagnostics(run).fight().ifPresent(fight -> {
            throw new AssertionError("the operators are idle only because a write loop was throttled: " + fight);
        });
    }

    private String seconds(int times) {
        return times * run.timeout().toMillis() / 1000.0 + " s";
    }
}
