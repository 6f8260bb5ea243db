package io.davit.controllers.workloads.cronjobs;

import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when each CronJob's schedule or time zone changed, so that an edit does not start a Job for a time that has already passed. As in
 * kube-controller-manager, this state does not survive a restart.
 */
final class ScheduleChangeTracker {

    private record ObservedSchedule(
            String schedule, @Nullable String timeZone, Instant changedAt) {}

    private final Map<String, ObservedSchedule> schedulesByUid = new ConcurrentHashMap<>();

    /** Returns when the current schedule was first observed, or {@link Instant#MIN} if no other one was observed before it. */
    Instant lastChangeTime(CronJob cron, Instant now) {
        String schedule = cron.getSpec().getSchedule();
        String zone = cron.getSpec().getTimeZone();
        return schedulesByUid
                .merge(
                        cron.getMetadata().getUid(),
                        new ObservedSchedule(schedule, zone, Instant.MIN),
                        (old, unused) -> old.schedule().equals(schedule) && Objects.equals(old.timeZone(), zone)
                                ? old
                                : new ObservedSchedule(schedule, zone, now))
                .changedAt();
    }

    void forget(CronJob cron) {
        schedulesByUid.remove(cron.getMetadata().getUid());
    }
}
