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
    private static final String SCHEDULED_TIMESTAMP_ANNOTATION = "batch.kubernetes.io/cronjob-scheduled-timestamp";

    private final Cluster cluster;
    private final ControllerClient controllerClient;
    private final CronJob cronJob;
    private final CronJobSpec spec;
    private final List<Job> jobs;
    private final Instant now;
    private final Instant scheduleChangedAt;
    private final List<ObjectReference> activeJobs;
    private @Nullable String lastScheduleTime;
    private @Nullable String lastSuccessfulTime;

    /** @param scheduleChangedAt when the schedule or time zone last changed; no Job starts for an earlier time */
    CronJobSync(Cluster cluster, CronJob cronJob, List<Job> jobs, Instant scheduleChangedAt) {
        this.scheduleChangedAt = scheduleChangedAt;
        this.cluster = cluster;
        this.controllerClient = new ControllerClient(cluster.api());
        this.cronJob = cronJob;
        this.spec = cronJob.getSpec();
        this.jobs = jobs;
        this.now = cluster.now();
        CronJobStatus status = status();
        this.activeJobs = new ArrayList<>(status.getActive());
        this.lastScheduleTime = status.getLastScheduleTime();
        this.lastSuccessfulTime = status.getLastSuccessfulTime();
    }

    private CronJobStatus status() {
        return cronJob.getStatus() == null ? new CronJobStatus() : cronJob.getStatus();
    }

    Result sync() {
        recordFinishedJobs();
        Result next = cronJob.getMetadata().getDeletionTimestamp() != null || Boolean.TRUE.equals(spec.getSuspend())
                ? Result.done()
                : scheduleJob();
        cleanUpFinishedJobs();
        CronJobStatus status = new CronJobStatusBuilder()
                .withActive(activeJobs)
                .withLastScheduleTime(lastScheduleTime)
                .withLastSuccessfulTime(lastSuccessfulTime)
                .build();
        if (!status.equals(status())) {
            controllerClient.replaceStatus(
                    new CronJobBuilder(cronJob).withStatus(status).build());
        }
        return next;
    }

    private void recordFinishedJobs() {
        for (Job job : jobs) {
            Optional<String> end = finishedConditionType(job);
            String name = job.getMetadata().getName();
            boolean isActive = activeJobs.stream().anyMatch(each -> refersTo(each, job));
            if (end.isEmpty() && !isActive) {
                recordEvent(
                        Events.Type.WARNING,
                        "UnexpectedJob",
                        "Saw a job that the controller did not create or forgot: " + name);
            } else if (end.isPresent() && isActive) {
                activeJobs.removeIf(each -> refersTo(each, job));
                recordEvent("SawCompletedJob", "Saw completed job: %s, condition: %s".formatted(name, end.get()));
            }
            String completed = job.getStatus() == null ? null : job.getStatus().getCompletionTime();
            if (completed != null && (lastSuccessfulTime == null || completed.compareTo(lastSuccessfulTime) > 0)) {
                lastSuccessfulTime = completed;
            }
        }
        activeJobs.removeIf(each -> {
            boolean missing = jobs.stream().noneMatch(job -> refersTo(each, job))
                    && cluster.api()
                            .get(Job.class, each.getNamespace(), each.getName())
                            .isEmpty();
            if (missing) {
                recordEvent("MissingJob", "Active job went missing: " + each.getName());
            }
            return missing;
        });
    }

    /** Creates the Job that is due, and returns when the next one is. */
    private Result scheduleJob() {
        String zoneName = spec.getTimeZone();
        Optional<ZoneId> zone = zoneName == null ? Optional.of(ZoneId.systemDefault()) : TimeZones.find(zoneName);
        if (zone.isEmpty()) {
            String message = "invalid timeZone: \"%s\": unknown time zone %s".formatted(zoneName, zoneName);
            recordEvent(Events.Type.WARNING, "UnknownTimeZone", message);
            return Result.done();
        }
        CronSchedule schedule;
        try {
            schedule = CronSchedule.parse(spec.getSchedule(), zone.get());
        } catch (IllegalArgumentException e) {
            String message = "unparseable schedule: \"%s\" : %s".formatted(spec.getSchedule(), e.getMessage());
            recordEvent(Events.Type.WARNING, "UnparseableSchedule", message);
            return Result.done();
        }
        Instant since = earliestScheduleTime();
        schedule.latest(since, now)
                .filter(time -> time.isAfter(scheduleChangedAt))
                .ifPresent(time -> startJob(time, schedule, since, zone.get()));
        Optional<Instant> next = schedule.next(earliestScheduleTime(), now);
        if (next.isEmpty()) {
            String message = "invalid schedule: %s : it does not occur within five years".formatted(spec.getSchedule());
            recordEvent(Events.Type.WARNING, "InvalidSchedule", message);
            return Result.done();
        }
        return Result.requeueAfter(Duration.between(now, next.get()));
    }

    private Instant earliestScheduleTime() {
        String last = lastScheduleTime != null
                ? lastScheduleTime
                : cronJob.getMetadata().getCreationTimestamp();
        Instant since = Instant.parse(last);
        Long deadline = spec.getStartingDeadlineSeconds();
        // Compared in seconds: the deadline may exceed the range of Instant.
        return deadline == null || Duration.between(since, now).toSeconds() < deadline
                ? since
                : now.minusSeconds(deadline);
    }

    private void startJob(Instant time, CronSchedule schedule, Instant since, ZoneId zone) {
        if (schedule.count(since, now, MAX_MISSED_SCHEDULES + 1) > MAX_MISSED_SCHEDULES) {
            recordEvent(
                    Events.Type.WARNING,
                    "TooManyMissedTimes",
                    "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew");
        }
        Long deadline = spec.getStartingDeadlineSeconds();
        if (deadline != null && Duration.between(time, now).compareTo(Duration.ofSeconds(deadline)) > 0) {
            String missed = DateTimeFormatter.RFC_1123_DATE_TIME.format(time.atZone(ZoneOffset.UTC));
            recordEvent(Events.Type.WARNING, "MissSchedule", "Missed scheduled time to start a job: " + missed);
            return;
        }
        if (activeJobs.stream().anyMatch(each -> jobName(time).equals(each.getName()))) {
            return; // names have a resolution of one minute, and @every can be shorter
        }
        if ("Forbid".equals(spec.getConcurrencyPolicy()) && !activeJobs.isEmpty()) {
            recordEvent(
                    "JobAlreadyActive",
                    "Not starting job because prior execution is running and concurrency policy is Forbid");
            return;
        }
        if ("Replace".equals(spec.getConcurrencyPolicy())) {
            jobs.stream()
                    .filter(job -> activeJobs.stream().anyMatch(each -> refersTo(each, job)))
                    .forEach(this::deleteJob);
        }
        createJob(time, zone);
        lastScheduleTime = formatTime(time);
    }

    private void createJob(Instant time, ZoneId zone) {
        Job desired = buildJob(time, zone);
        Job job;
        try {
            job = controllerClient.create(desired);
            recordEvent(
                    "SuccessfulCreate", "Created job " + desired.getMetadata().getName());
        } catch (KubernetesClientException e) {
            Optional<Job> existing = !ControllerClient.isAlreadyExists(e)
                    ? Optional.empty()
                    : cluster.api()
                            .get(
                                    Job.class,
                                    desired.getMetadata().getNamespace(),
                                    desired.getMetadata().getName())
                            .filter(found -> ControllerRefs.controls(cronJob, found)
                                    && finishedConditionType(found).isEmpty());
            if (existing.isEmpty()) {
                if (!ControllerClient.isAlreadyExists(e) && !ControllerClient.isNamespaceTerminating(e)) {
                    recordEvent(Events.Type.WARNING, "FailedCreate", "Error creating job: " + e.getMessage());
                    throw e;
                }
                return;
            }
            job = existing.get();
        }
        ObjectMeta meta = job.getMetadata();
        activeJobs.add(new ObjectReferenceBuilder()
                .withApiVersion("batch/v1")
                .withKind("Job")
                .withNamespace(meta.getNamespace())
                .withName(meta.getName())
                .withUid(meta.getUid())
                .withResourceVersion(meta.getResourceVersion())
                .build());
    }

    private String jobName(Instant time) {
        return cronJob.getMetadata().getName() + "-" + time.getEpochSecond() / 60;
    }

    private Job buildJob(Instant time, ZoneId zone) {
        ObjectMeta template =
                Objects.requireNonNullElseGet(spec.getJobTemplate().getMetadata(), ObjectMeta::new);
        return new JobBuilder()
                .withNewMetadata()
                .withNamespace(cronJob.getMetadata().getNamespace())
                .withName(jobName(time))
                .withLabels(template.getLabels())
                .withAnnotations(template.getAnnotations())
                .addToAnnotations(
                        SCHEDULED_TIMESTAMP_ANNOTATION,
                        DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atZone(zone)))
                .withOwnerReferences(ControllerRefs.newControllerRef(cronJob))
                .endMetadata()
                .withSpec(spec.getJobTemplate().getSpec())
                .build();
    }

    private void cleanUpFinishedJobs() {
        cleanUpFinishedJobs("Complete", spec.getSuccessfulJobsHistoryLimit());
        cleanUpFinishedJobs("Failed", spec.getFailedJobsHistoryLimit());
    }

    private void cleanUpFinishedJobs(String conditionType, @Nullable Integer limit) {
        if (limit != null) {
            jobs.stream()
                    .filter(job -> job.getMetadata().getDeletionTimestamp() == null)
                    .filter(job -> finishedConditionType(job)
                            .filter(conditionType::equals)
                            .isPresent())
                    .sorted(Comparator.comparing((Job job) -> job.getMetadata().getCreationTimestamp())
                            .reversed())
                    .skip(limit)
                    .forEach(this::deleteJob);
        }
    }

    private void deleteJob(Job job) {
        if (controllerClient.delete(job)) {
            activeJobs.removeIf(each -> refersTo(each, job));
            recordEvent("SuccessfulDelete", "Deleted job " + job.getMetadata().getName());
        }
    }

    /** Returns {@code Complete} or {@code Failed}; empty while the Job is running. */
    private static Optional<String> finishedConditionType(Job job) {
        return job.getStatus() == null
                ? Optional.empty()
                : job.getStatus().getConditions().stream()
                        .filter(each -> each.getStatus().equals("True"))
                        .map(JobCondition::getType)
                        .filter(type -> type.equals("Complete") || type.equals("Failed"))
                        .findFirst();
    }

    private static boolean refersTo(ObjectReference reference, Job job) {
        return reference.getUid().equals(job.getMetadata().getUid());
    }

    private void recordEvent(String reason, String message) {
        recordEvent(Events.Type.NORMAL, reason, message);
    }

    private void recordEvent(Events.Type type, String reason, String message) {
        cluster.events().from(CronJobController.NAME).record(cronJob, type, reason, message);
    }

    private static String formatTime(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
