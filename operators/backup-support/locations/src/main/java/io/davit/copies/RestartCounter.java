package io.davit.copies;

import io.davit.operator.Resources;
import io.davit.operator.Waiting;
import io.davit.operator.client.StandardStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts how often the operator restarted while processing a resource, so that work that keeps crashing the operator
 * eventually fails. Callers store the count in the resource's status.
 */
public final class RestartCounter {

    /** Work fails at this count. */
    public static final int LIMIT = 3;

    private static final Logger LOG = LoggerFactory.getLogger(RestartCounter.class);
    private static final String ADVICE =
            "if its container was OOMKilled, raise resources.limits.memory; otherwise see kubectl logs --previous";

    /** The counts by UID, for the unfinished resources that this process has worked on. */
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();

    /**
     * Returns the restart count: the recorded one, plus one if another process left the work unfinished.
     *
     * @param recorded the count in the status
     * @param step the current step according to the status; null if the work has not started or is queued
     */
    public int count(HasMetadata resource, @Nullable Integer recorded, @Nullable String step) {
        return counts.computeIfAbsent(resource.getMetadata().getUid(), _ -> {
            int before = Objects.requireNonNullElse(recorded, 0);
            if (step == null || !wasInProgress(resource)) {
                return before;
            }
            LOG.warn("The operator stopped while processing {}; last step: {}", Resources.describe(resource), step);
            return before + 1;
        });
    }

    /** Returns whether the work was in progress. Waiting for a retry does not count. */
    private static boolean wasInProgress(HasMetadata resource) {
        return StandardStatus.of(resource).conditions().stream()
                .anyMatch(each -> each.getType().equals("Ready") && "Progressing".equals(each.getReason()));
    }

    /** Discards the count. Call this when the work has finished. */
    public void forget(HasMetadata resource) {
        counts.remove(resource.getMetadata().getUid());
    }

    /** Returns the notice for the conditions of work that continues after a restart. */
    public static Waiting notice(int count) {
        return new Waiting(
                "OperatorRestarted",
                "the operator stopped during the previous attempt, this is attempt %d of %d; %s"
                        .formatted(Math.min(count + 1, LIMIT), LIMIT, ADVICE));
    }

    /** Returns the exception for work that has reached the limit. */
    public static BackupException exceeded(int count, @Nullable String step) {
        return new BackupException(
                "OperatorRestarted",
                "the operator stopped %d times during this operation (last step: %s); %s"
                        .formatted(count, step, ADVICE));
    }
}
