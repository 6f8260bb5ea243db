package io.davit.copies.schedule;

import io.davit.crds.backup.Backup.ConcurrencyPolicy;
import io.davit.model.cron.CronSchedule;
import io.davit.operator.Now;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a schedule asks for now.
 *
 * @param start the time whose run is to start, if one is
 * @param last the latest time that is settled: its run has started, or never will
 * @param missed how many times since it was asked last went by without a run
 */
public record Due(Optional<Instant> start, Instant last, long missed) {

    private static final int MOST = 10_000;

    /**
     * What is asked for beside the times.
     *
     * @param suspend whether nothing is to start
     * @param startingDeadlineSeconds how late a run may start; null for any time
     */
    public record Rules(
            boolean suspend,
            ConcurrencyPolicy concurrencyPolicy,
            @Nullable Long startingDeadlineSeconds) {}

    /**
     * As CronJobs have it: of several times that were missed, the last one is made up for if its deadline allows. What went by while the schedule was
     * suspended is neither made up for nor missed. Times in the future are from a wrong clock, and ignored.
     *
     * @param before the latest time that was settled when the schedule was asked last
     * @param runs the times whose runs are there
     * @param busy whether a run goes on
     */
    public static Due of(
            Rules rules, CronSchedule schedule, Instant before, Collection<Instant> runs, boolean busy, Now now) {
        Instant told = now.reached(before) ? before : now.instant();
        List<Instant> started = runs.stream().filter(now::reached).toList();
        Instant settled =
                Collections.max(Stream.concat(Stream.of(told), started.stream()).toList());
        schedule.next(settled, now.instant()).ifPresent(now::reached);
        Optional<Instant> latest = schedule.latest(settled, now.instant());
        if (rules.suspend()) {
            return new Due(Optional.empty(), latest.orElse(settled), 0);
        }
        boolean late = latest.isPresent() && isTooLate(rules, latest.get(), now);
        boolean waits = busy && rules.concurrencyPolicy() == ConcurrencyPolicy.Forbid;
        Optional<Instant> start = late || waits ? Optional.empty() : latest;
        Instant last = late ? latest.get() : start.orElse(settled);
        long made =
                started.stream().filter(time -> time.isAfter(told)).distinct().count() + (start.isPresent() ? 1 : 0);
        return new Due(start, last, Math.max(0, schedule.count(told, last, MOST) - made));
    }

    private static boolean isTooLate(Rules rules, Instant time, Now now) {
        return rules.startingDeadlineSeconds() != null
                && now.reached(time.plusSeconds(rules.startingDeadlineSeconds() + 1));
    }
}
