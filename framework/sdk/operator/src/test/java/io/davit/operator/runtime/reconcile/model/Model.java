package io.davit.operator.runtime.reconcile.model;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.davit.operator.runtime.workqueue.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One resource and its surroundings, without a server or threads. A subclass passes its state to the production
 * classes, carries out what they decide, and checks each effect. As in the work queue, a reconciliation runs only after
 * an event or at the time that the last one returned, so a missing requeue fails the liveness check.
 *
 * @param <E> the events that can happen
 */
abstract class Model<E extends Enum<E>> {
    static final Backoff<Key> BACKOFF = new Backoff<>(Duration.ofSeconds(1), Duration.ofMinutes(5), 2);
    private static final int MAX_STEPS_TO_CONVERGE = 300;

    Instant now = Instant.ofEpochSecond(1_800_000_000);
    private boolean queued = true;
    private @Nullable Instant dueAt;

    abstract void apply(E event);

    abstract Requeue reconcile();

    /** Ends all faults, and applies the documented remedy of each stall. */
    abstract void heal();

    /** Lets everything outside the operator take one step, and returns whether there was one. */
    abstract boolean progress();

    abstract boolean hasConverged();

    final void enqueue() {
        queued = true;
    }

    final boolean reconcileIfQueued() {
        if (!queued && (dueAt == null || dueAt.isAfter(now))) {
            return false;
        }
        queued = false;
        dueAt = reconcile().dueAt(now, Duration.ofSeconds(1));
        return true;
    }

    /** Checks eventually stable reconciliation, as Anvil (OSDI 2024) defines it. */
    final void checkLiveness() {
        heal();
        for (int step = 0; ; step++) {
            require(step < MAX_STEPS_TO_CONVERGE, "the resource converges");
            boolean reconciled = reconcileIfQueued();
            if (!progress() && !reconciled) {
                if (hasConverged()) {
                    break;
                }
                require(dueAt != null, "a resource that has not converged is requeued");
                now = Objects.requireNonNull(dueAt);
            }
        }
        now = now.plus(Duration.ofHours(1));
        enqueue();
        for (int step = 0; reconcileIfQueued() || progress(); step++) {
            require(hasConverged() && step < MAX_STEPS_TO_CONVERGE, "the resource stays converged");
        }
    }

    static void require(boolean holds, String promise) {
        if (!holds) {
            throw new AssertionError("violated: " + promise);
        }
    }

    static Failure failure(Failure.Type type) {
        boolean stalled = type == Failure.Type.STALLED;
        // A reason that the runtime also uses, because no decision may depend on it.
        return new Failure(
                type,
                new Problem("method", stalled ? Severity.STALLED : Severity.WAITING, "Missing", "injected"),
                stalled ? Requeue.NEVER : Requeue.WITH_BACKOFF);
    }
}
