package io.davit.operator.runtime.reconcile.queue;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides when an outdated message of {@code Ready} is written. The first waits for the configured delay. Later ones
 * also wait while the dependents keep making progress, so a long rollout costs one write in six delays.
 *
 * @param outdatedSince null if the stored message is current
 * @param lastProgress that of the latest watch event that needed no reconciliation
 * @param rewritten whether a delayed message has been written since the resource last changed or was ready
 */
record MessageSchedule(
        @Nullable Instant outdatedSince, @Nullable Instant lastProgress, boolean rewritten) {

    static final MessageSchedule CURRENT = new MessageSchedule(null, null, false);

    private static final int MAX_DELAYS = 6;

    /** Returns when the message must be written, if it is outdated now. */
    Instant dueAt(Instant now, Duration delay) {
        Instant since = outdatedSince != null ? outdatedSince : now;
        if (!rewritten || lastProgress == null || !lastProgress.isAfter(since)) {
            return since.plus(delay);
        }
        Instant limit = since.plus(delay.multipliedBy(MAX_DELAYS));
        return lastProgress.plus(delay).isBefore(limit) ? lastProgress.plus(delay) : limit;
    }

    MessageSchedule afterProgress(Instant now) {
        return new MessageSchedule(outdatedSince != null ? outdatedSince : now, now, rewritten);
    }

    /** @param delayed whether the reconciliation has left an outdated message */
    MessageSchedule afterReconciliation(Instant now, boolean delayed) {
        return delayed
                ? new MessageSchedule(outdatedSince != null ? outdatedSince : now, lastProgress, rewritten)
                : new MessageSchedule(null, lastProgress, rewritten || outdatedSince != null);
    }
}
