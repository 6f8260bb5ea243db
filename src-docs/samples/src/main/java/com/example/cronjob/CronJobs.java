package com.example.cronjob;

import static io.davit.operator.Resources.name;
import static java.util.Comparator.comparing;
import static java.util.function.Predicate.not;

import io.davit.operator.Check;
import io.davit.operator.Desired;
import io.davit.operator.Now;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.scheduling.support.CronExpression;

/** Creates Jobs on a schedule, and keeps the most recent ones. */
@Operator
class CronJobs {

    private static final String DUE = "batch.example.com/due";

    @Check
    void schedule(CronJob cron) {
        String schedule = cron.getSpec().schedule();
        if (!CronExpression.isValidExpression("0 " + schedule)) {
            String message = "spec.schedule: '%s' is not a cron expression such as '*/5 * * * *'".formatted(schedule);
            throw new Stalled("InvalidSchedule", message);
        }
    }

    /** A run that is left out is deleted: a finished one beyond the limits, or an active one that is replaced. */
    @Desired(awaited = false)
    List<Job> runs(CronJob cron, List<Job> runs, Now now) {
        var spec = cron.getSpec();
        var active = runs.stream().filter(not(CronJobs::finished)).toList();
        var wanted = new ArrayList<Job>();
        wanted.addAll(newest(runs, "Complete", spec.successfulJobsHistoryLimit()));
        wanted.addAll(newest(runs, "Failed", spec.failedJobsHistoryLimit()));

        var due = spec.suspend() ? Optional.<Instant>empty() : due(cron, runs, now);
        boolean forbidden = !active.isEmpty() && spec.concurrencyPolicy() == CronJob.Concurrency.Forbid;
        boolean start = due.isPresent() && !forbidden;
        if (!start || spec.concurrencyPolicy() == CronJob.Concurrency.Allow) {
            wanted.addAll(active);
        }
        if (start) {
            wanted.add(run(cron, due.get()));
        }
        return wanted;
    }

    @Reported
    CronJob.Status status(CronJob cron, List<Job> runs) {
        var active = runs.stream().filter(not(CronJobs::finished)).map(Resources::name).toList();
        return new CronJob.Status(active, last(cron, runs));
    }

    /**
     * Returns the latest missed time within the starting deadline. Checking the next time also schedules a reconcile
     * for it.
     */
    private static Optional<Instant> due(CronJob cron, List<Job> runs, Now now) {
        var schedule = CronExpression.parse("0 " + cron.getSpec().schedule());
        var deadline = now.instant().minusSeconds(cron.getSpec().startingDeadlineSeconds());
        var from = Stream.of(last(cron, runs), deadline).max(Instant::compareTo).get().atOffset(ZoneOffset.UTC);
        Instant due = null;
        for (var at = schedule.next(from); now.reached(at.toInstant()); at = schedule.next(at)) {
            due = at.toInstant();
        }
        return Optional.ofNullable(due);
    }

    private static Instant last(CronJob cron, List<Job> runs) {
        var before = cron.getStatus() == null || cron.getStatus().lastScheduleTime() == null
                ? Instant.parse(cron.getMetadata().getCreationTimestamp()) : cron.getStatus().lastScheduleTime();
        return Stream.concat(Stream.of(before), runs.stream().map(CronJobs::dueOf)).max(Instant::compareTo).get();
    }

    private static Job run(CronJob cron, Instant due) {
        var template = cron.getSpec().jobTemplate();
        return new JobBuilder()
                .withMetadata(template.getMetadata()).editOrNewMetadata()
                    .withName(name(cron, "" + due.getEpochSecond() / 60))
                    .addToAnnotations(DUE, due.toString())
                .endMetadata()
                .withSpec(template.getSpec())
                .build();
    }

    private static List<Job> newest(List<Job> runs, String end, int limit) {
        return runs.stream()
                .filter(run -> ended(run, end))
                .sorted(comparing(CronJobs::dueOf).reversed())
                .limit(limit)
                .toList();
    }

    private static Instant dueOf(Job run) {
        return Instant.parse(run.getMetadata().getAnnotations().get(DUE));
    }

    private static boolean finished(Job run) {
        return ended(run, "Complete") || ended(run, "Failed");
    }

    private static boolean ended(Job run, String end) {
        return run.getStatus() != null && run.getStatus().getConditions().stream()
                .anyMatch(is -> is.getType().equals(end) && is.getStatus().equals("True"));
    }
}
