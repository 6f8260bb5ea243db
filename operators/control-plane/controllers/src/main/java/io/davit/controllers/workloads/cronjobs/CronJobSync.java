package io.davit.controllers.workloads.cronjobs;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.ControllerRefs;
import io.davit.model.cron.CronSchedule;
import io.davit.model.text.TimeZones;
import io.davit.operator.Events;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller.Result;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatusBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One sync of a CronJob: records the finished Jobs, and creates the one that is due. */
final class CronJobSync {

    private static final int MAX_MISSED_SCHEDULES = 100;
    private static final String SCHEDULED = "batch.kubernetes.io/cronjob-scheduled-timestamp";

    private final Cluster cluster;
    private final ControllerClient controllerClient;
    private final CronJob cron;
    private final CronJobSpec spec;
    private final List<Job> jobs;
    private final Instant now;
    private final Instant rescheduled;
    private final List<ObjectReference> active;
    private @Nullable String lastSchedule;
    private @Nullable String lastSuccess;

    /** @param rescheduled when the schedule or time zone last changed; no Job starts for an earlier time */
    CronJobSync(Cluster cluster, CronJob cron, List<Job> jobs, Instant rescheduled) {
        this.rescheduled = rescheduled;
        this.cluster = cluster;
        this.controllerClient = new ControllerClient(cluster.api());
        this.cron = cron;
        this.spec = cron.getSpec();
        this.jobs = jobs;
        this.now = cluster.now();
        CronJobStatus status = status();
        this.active = new ArrayList<>(status.getActive());
        this.lastSchedule = status.getLastScheduleTime();
        this.lastSuccess = status.getLastSuccessfulTime();
    }

    private CronJobStatus status() {
        return cron.getStatus() == null ? new CronJobStatus() : cron.getStatus();
    }

    Result sync() {
        recordFinishedJobs();
        Result next = cron.getMetadata().getDeletionTimestamp() != null || Boolean.TRUE.equals(spec.getSuspend())
                ? Result.done()
                : start();
        cleanUp();
        CronJobStatus status = new CronJobStatusBuilder()
                .withActive(active)
                .withLastScheduleTime(lastSchedule)
                .withLastSuccessfulTime(lastSuccess)
                .build();
        if (!status.equals(status())) {
            controllerClient.replaceStatus(
                    new CronJobBuilder(cron).withStatus(status).build());
        }
        return next;
    }

    private void recordFinishedJobs() {
        for (Job job : jobs) {
            Optional<String> end = finishedCondition(job);
            String name = job.getMetadata().getName();
            boolean isActive = active.stream().anyMatch(each -> refers(each, job));
            if (end.isEmpty() && !isActive) {
                record(
                        Events.Type.WARNING,
                        "UnexpectedJob",
                        "Saw a job that the controller did not create or forgot: " + name);
            } else if (end.isPresent() && isActive) {
                active.removeIf(each -> refers(each, job));
                record("SawCompletedJob", "Saw completed job: %s, condition: %s".formatted(name, end.get()));
            }
            String completed = job.getStatus() == null ? null : job.getStatus().getCompletionTime();
            if (completed != null && (lastSuccess == null || completed.compareTo(lastSuccess) > 0)) {
                lastSuccess = completed;
            }
        }
        active.removeIf(each -> {
            boolean missing = jobs.stream().noneMatch(job -> refers(each, job))
                    && cluster.api()
                            .get(Job.class, each.getNamespace(), each.getName())
                            .isEmpty();
            if (missing) {
                record("MissingJob", "Active job went missing: " + each.getName());
            }
            return missing;
        });
    }

    /** Creates the Job that is due, and returns when the next one is. */
    private Result start() {
        String zoneName = spec.getTimeZone();
        Optional<ZoneId> zone = zoneName == null ? Optional.of(ZoneId.systemDefault()) : TimeZones.find(zoneName);
        if (zone.isEmpty()) {
            String message = "invalid timeZone: \"%s\": unknown time zone %s".formatted(zoneName, zoneName);
            record(Events.Type.WARNING, "UnknownTimeZone", message);
            return Result.done();
        }
        CronSchedule schedule;
        try {
            schedule = CronSchedule.parse(spec.getSchedule(), zone.get());
        } catch (IllegalArgumentException e) {
            String message = "unparseable schedule: \"%s\" : %s".formatted(spec.getSchedule(), e.getMessage());
            record(Events.Type.WARNING, "UnparseableSchedule", message);
            return Result.done();
        }
        Instant since = earliest();
        schedule.latest(since, now)
                .filter(time -> time.isAfter(rescheduled))
                .ifPresent(time -> startAt(time, schedule, since, zone.get()));
        Optional<Instant> next = schedule.next(earliest(), now);
        if (next.isEmpty()) {
            String message = "invalid schedule: %s : it does not occur within five years".formatted(spec.getSchedule());
            record(Events.Type.WARNING, "InvalidSchedule", message);
            return Result.done();
        }
        return Result.requeueAfter(Duration.between(now, next.get()));
    }

    private Instant earliest() {
        String last = lastSchedule != null ? lastSchedule : cron.getMetadata().getCreationTimestamp();
        Instant since = Instant.parse(last);
        Long deadline = spec.getStartingDeadlineSeconds();
        // Compared in seconds: the deadline may exceed the range of Instant.
        return deadline == null || Duration.between(since, now).toSeconds() < deadline
                ? since
                : now.minusSeconds(deadline);
    }

    private void startAt(Instant time, CronSchedule schedule, Instant since, ZoneId zone) {
        if (schedule.count(since, now, MAX_MISSED_SCHEDULES + 1) > MAX_MISSED_SCHEDULES) {
            record(
                    Events.Type.WARNING,
                    "TooManyMissedTimes",
                    "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew");
        }
        Long deadline = spec.getStartingDeadlineSeconds();
        if (deadline != null && Duration.between(time, now).compareTo(Duration.ofSeconds(deadline)) > 0) {
            String missed = DateTimeFormatter.RFC_1123_DATE_TIME.format(time.atZone(ZoneOffset.UTC));
            record(Events.Type.WARNING, "MissSchedule", "Missed scheduled time to start a job: " + missed);
            return;
        }
        if (active.stream().anyMatch(each -> jobName(time).equals(each.getName()))) {
            return; // names have a resolution of one minute, and @every can be shorter
        }
        if ("Forbid".equals(spec.getConcurrencyPolicy()) && !active.isEmpty()) {
            record(
                    "JobAlreadyActive",
                    "Not starting job because prior execution is running and concurrency policy is Forbid");
            return;
        }
        if ("Replace".equals(spec.getConcurrencyPolicy())) {
            jobs.stream()
                    .filter(job -> active.stream().anyMatch(each -> refers(each, job)))
                    .forEach(this::delete);
        }
        create(time, zone);
        lastSchedule = text(time);
    }

    private void create(Instant time, ZoneId zone) {
        Job desired = job(time, zone);
        Job job;
        try {
            job = controllerClient.create(desired);
            record("SuccessfulCreate", "Created job " + desired.getMetadata().getName());
        } catch (KubernetesClientException e) {
            Optional<Job> existing = !ControllerClient.isAlreadyExists(e)
                    ? Optional.empty()
                    : cluster.api()
                            .get(
                                    Job.class,
                                    desired.getMetadata().getNamespace(),
                                    desired.getMetadata().getName())
                            .filter(found -> ControllerRefs.controls(cron, found)
                                    && finishedCondition(found).isEmpty());
            if (existing.isEmpty()) {
                if (!ControllerClient.isAlreadyExists(e) && !ControllerClient.isNamespaceTerminating(e)) {
                    record(Events.Type.WARNING, "FailedCreate", "Error creating job: " + e.getMessage());
                    throw e;
                }
                return;
            }
            job = existing.get();
        }
        ObjectMeta meta = job.getMetadata();
        active.add(new ObjectReferenceBuilder()
                .withApiVersion("batch/v1")
                .withKind("Job")
                .withNamespace(meta.getNamespace())
                .withName(meta.getName())
                .withUid(meta.getUid())
                .withResourceVersion(meta.getResourceVersion())
                .build());
    }

    private String jobName(Instant time) {
        return cron.getMetadata().getName() + "-" + time.getEpochSecond() / 60;
    }

    private Job job(Instant time, ZoneId zone) {
        ObjectMeta template =
                Objects.requireNonNullElseGet(spec.getJobTemplate().getMetadata(), ObjectMeta::new);
        return new JobBuilder()
                .withNewMetadata()
                .withNamespace(cron.getMetadata().getNamespace())
                .withName(jobName(time))
                .withLabels(template.getLabels())
                .withAnnotations(template.getAnnotations())
                .addToAnnotations(SCHEDULED, DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atZone(zone)))
                .withOwnerReferences(ControllerRefs.reference(cron))
                .endMetadata()
                .withSpec(spec.getJobTemplate().getSpec())
                .build();
    }

    private void cleanUp() {
        cleanUp("Complete", spec.getSuccessfulJobsHistoryLimit());
        cleanUp("Failed", spec.getFailedJobsHistoryLimit());
    }

    private void cleanUp(String end, @Nullable Integer limit) {
        if (limit != null) {
            jobs.stream()
                    .filter(job -> job.getMetadata().getDeletionTimestamp() == null)
                    .filter(job -> finishedCondition(job).filter(end::equals).isPresent())
                    .sorted(Comparator.comparing((Job job) -> job.getMetadata().getCreationTimestamp())
                            .reversed())
                    .skip(limit)
                    .forEach(this::delete);
        }
    }

    private void delete(Job job) {
        if (controllerClient.delete(job)) {
            active.removeIf(each -> refers(each, job));
            record("SuccessfulDelete", "Deleted job " + job.getMetadata().getName());
        }
    }

    /** Returns {@code Complete} or {@code Failed}; empty while the Job is running. */
    private static Optional<String> finishedCondition(Job job) {
        return job.getStatus() == null
                ? Optional.empty()
                : job.getStatus().getConditions().stream()
                        .filter(each -> each.getStatus().equals("True"))
                        .map(JobCondition::getType)
                        .filter(type -> type.equals("Complete") || type.equals("Failed"))
                        .findFirst();
    }

    private static boolean refers(ObjectReference reference, Job job) {
        return reference.getUid().equals(job.getMetadata().getUid());
    }

    private void record(String reason, String message) {
        record(Events.Type.NORMAL, reason, message);
    }

    private void record(Events.Type type, String reason, String message) {
        cluster.events().from(CronJobController.NAME).record(cron, type, reason, message);
    }

    private static String text(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
