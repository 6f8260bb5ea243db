package io.davit.operator.runtime.monitoring;

import io.davit.operator.runtime.monitoring.ResourceHealth.NotReady;
import io.davit.operator.runtime.monitoring.ResourceHealth.State;
import io.davit.operator.runtime.status.Problem;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A period in which a resource is not ready. All methods are pure.
 *
 * @param noticedAt when this process first saw it
 * @param earliestStart the resource's creation, or the end of a pause
 * @param formerStart the start of the outage that this one continues after a brief recovery
 */
record Outage(
        State state,
        String reason,
        NotReady notReady,
        Instant noticedAt,
        Instant earliestStart,
        @Nullable Instant formerStart) {

    /** Begins an outage, or continues the previous one. */
    static Outage of(State state, String reason, NotReady notReady, @Nullable Outage previous, Instant now) {
        if (previous == null || !previous.notReady.createdAt().equals(notReady.createdAt())) {
            return new Outage(state, reason, notReady, now, notReady.createdAt(), null);
        }
        boolean resumed = previous.notReady.paused() && !notReady.paused();
        return new Outage(
                state,
                reason,
                notReady,
                previous.noticedAt,
                resumed ? now : previous.earliestStart,
                previous.formerStart);
    }

    /** Returns what a relapse continues; empty if the resource only waited for an ordinary change to take effect. */
    Optional<Outage> interrupted() {
        return isDeletion() || reason.equals(Problem.PROGRESSING)
                ? Optional.empty()
                : Optional.of(new Outage(state, reason, notReady, noticedAt, earliestStart, start()));
    }

    boolean isDeletion() {
        return notReady.deletedAt() != null;
    }

    /** Returns when the deletion was requested, or else when the resource stopped being ready. */
    Instant start() {
        if (notReady.deletedAt() instanceof Instant deletedAt) {
            return deletedAt;
        }
        Instant since = formerStart != null ? formerStart : Objects.requireNonNullElse(notReady.since(), noticedAt);
        return since.isBefore(earliestStart) ? earliestStart : since;
    }
}
