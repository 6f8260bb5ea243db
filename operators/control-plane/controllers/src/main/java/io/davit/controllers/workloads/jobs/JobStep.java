package io.davit.controllers.workloads.jobs;

import static io.davit.controllers.workloads.Amounts.orNull;
import static io.davit.controllers.workloads.Amounts.orZero;

import io.davit.controllers.workloads.Dependents;
import io.davit.controllers.workloads.PodMaker;
import io.davit.controllers.workloads.Pods;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller.Next;
import io.davit.operator.runtime.event.EventRecorder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.api.model.batch.v1.JobConditionBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatusBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One look at a Job: counts the pods that have ended, starts or stops others, and says how it goes. */
final class JobStep {

    private static final int MOST_AT_ONCE = 500;
    private static final String SUSPENDED = "Suspended";

    private final Cluster cluster;
    private final Dependents<Job, Pod> pods;
    private final PodMaker<Job> maker;
    private final Release release;
    private final Instant now;
    private final List<JobCondition> conditions;
    private final Tally tally;
    private final boolean suspended;

    private Job job;
    private Optional<JobEnd> end;
    private Optional<String> policy = Optional.empty();
    private Optional<Instant> next = Optional.empty();

    JobStep(Cluster cluster, Job job, Dependents<Job, Pod> pods, PodMaker<Job> maker, Release release) {
        this.cluster = cluster;
        this.job = job;
        this.pods = pods;
        this.maker = maker;
        this.release = release;
        this.now = cluster.now();
        this.conditions = new ArrayList<>(status().getConditions());
        this.tally = new Tally(status(), JobPods.isIndexed(job));
        this.suspended = Boolean.TRUE.equals(job.getSpec().getSuspend());
        this.end = JobEnd.said(job);
    }

    Next take() {
        List<Pod> all = pods.of(job);
        if (isFinished()) {
            all.forEach(release::letGo);
            return Next.change();
        }
        if (job.getMetadata().getDeletionTimestamp() != null) {
            all.stream().filter(this::isOver).forEach(release::letGo);
            return Next.change();
        }
        count(all);
        List<Pod> active = active(all);
        if (end.isEmpty()) {
            end = JobEnd.of(job, tally, policy, active, now);
            end.ifPresent(said -> conditions.add(condition(said.target(), "True", said.reason(), said.message())));
        }
        if (end.isPresent()) {
            maker.delete(job, active);
        } else if (suspended) {
            dismiss(active);
        } else {
            keepRunning(all, active);
        }
        report();
        return next.or(() -> JobEnd.deadline(job))
                .map(time -> Next.after(Duration.between(now, time)))
                .orElse(Next.change());
    }

    private JobStatus status() {
        return job.getStatus() == null ? new JobStatus() : job.getStatus();
    }

    private boolean isFinished() {
        return conditions.stream()
                .anyMatch(each -> each.getStatus().equals("True")
                        && (each.getType().equals("Complete") || each.getType().equals("Failed")));
    }

    /** Notes pods that have ended, lets them go, and counts them: in this order, so that none is lost or counted twice. */
    private void count(List<Pod> all) {
        List<Pod> held = all.stream().filter(release::isHeld).toList();
        tally.settle(uids(held));
        List<Pod> over = held.stream().filter(this::isOver).limit(MOST_AT_ONCE).toList();
        if (over.isEmpty()) {
            return;
        }
        over.stream().filter(pod -> !tally.isNoted(pod.getMetadata().getUid())).forEach(this::note);
        write(new JobStatusBuilder(tally.on(status())).build());
        over.forEach(release::letGo);
        Set<String> left = uids(held);
        left.removeAll(uids(over));
        tally.settle(left);
    }

    private void note(Pod pod) {
        String uid = pod.getMetadata().getUid();
        if (Pods.phase(pod).equals("Succeeded")) {
            if (JobPods.isIndexed(job)) {
                JobPods.index(pod).stream()
                        .filter(index -> index < orZero(job.getSpec().getCompletions()))
                        .forEach(tally.completedIndexes()::add);
            } else {
                tally.noteSuccess(uid);
            }
            return;
        }
        FailurePolicy.Verdict verdict = FailurePolicy.judge(job, pod);
        if (verdict.action().equals("FailJob")) {
            policy = policy.or(() -> Optional.of(verdict.message()));
        }
        if (!verdict.action().equals("Ignore")) {
            tally.noteFailure(uid);
            Integer limit = job.getSpec().getBackoffLimitPerIndex();
            if (limit != null && (verdict.action().equals("FailIndex") || JobPods.failuresBefore(pod) >= limit)) {
                JobPods.index(pod).ifPresent(tally.failedIndexes()::add);
            }
        }
    }

    /** Whether the pod counts: it has ended, or will, and nobody waits for it. */
    private boolean isOver(Pod pod) {
        return Pods.hasEnded(pod)
                || (pods.isDeleted(pod)
                        && (end.isPresent() || !"Failed".equals(job.getSpec().getPodReplacementPolicy())));
    }

    private List<Pod> active(List<Pod> all) {
        return all.stream()
                .filter(pod -> !Pods.hasEnded(pod) && !pods.isDeleted(pod))
                .toList();
    }

    private int terminating(List<Pod> all) {
        return (int) all.stream()
                .filter(pod -> !Pods.hasEnded(pod) && pods.isDeleted(pod))
                .count();
    }

    /** Deletes pods that are not wanted now. Let go first, they do not count as failed. */
    private void dismiss(List<Pod> unwanted) {
        unwanted.forEach(release::letGo);
        maker.delete(job, unwanted);
    }

    private void keepRunning(List<Pod> all, List<Pod> active) {
        int occupied = "Failed".equals(job.getSpec().getPodReplacementPolicy()) ? terminating(all) : 0;
        int missing = wanted(active.size()) - active.size() - occupied;
        if (missing < 0) {
            dismiss(active.stream()
                    .sorted(Comparator.comparing(Pods::isReady))
                    .limit(Math.min(active.size(), -missing))
                    .toList());
        } else if (missing > 0) {
            Instant start = JobPods.mayStart(all);
            if (start.isAfter(now)) {
                next = Optional.of(start);
            } else {
                maker.create(job, make(all, Math.min(missing, MOST_AT_ONCE)));
            }
        }
    }

    /** How many pods shall run at once. */
    private int wanted(int active) {
        JobSpec spec = job.getSpec();
        int parallelism = orZero(spec.getParallelism());
        if (spec.getCompletions() == null) {
            return tally.succeeded() > 0 ? Math.min(active, parallelism) : parallelism;
        }
        return Math.min(
                parallelism,
                spec.getCompletions()
                        - tally.succeeded()
                        - tally.failedIndexes().size());
    }

    private List<Pod> make(List<Pod> all, int count) {
        if (!JobPods.isIndexed(job)) {
            return Collections.nCopies(count, JobPods.make(job));
        }
        Set<Integer> taken = new TreeSet<>(tally.completedIndexes());
        taken.addAll(tally.failedIndexes());
        active(all).forEach(pod -> JobPods.index(pod).ifPresent(taken::add));
        List<Pod> made = new ArrayList<>();
        for (int index = 0; index < orZero(job.getSpec().getCompletions()) && made.size() < count; index++) {
            if (!taken.contains(index)) {
                made.add(JobPods.make(job, index, failures(all, index)));
            }
        }
        return made;
    }

    private int failures(List<Pod> all, int index) {
        return job.getSpec().getBackoffLimitPerIndex() == null
                ? -1
                : all.stream()
                        .filter(pod -> Pods.phase(pod).equals("Failed")
                                && JobPods.index(pod).orElse(-1) == index)
                        .mapToInt(pod -> JobPods.failuresBefore(pod) + 1)
                        .max()
                        .orElse(0);
    }

    private void report() {
        List<Pod> all = pods.of(job);
        List<Pod> active = active(all);
        int terminating = terminating(all);
        boolean over = end.isPresent() && active.isEmpty() && terminating == 0 && tally.isSettled();
        if (over) {
            end.ifPresent(said -> conditions.add(condition(said.last(), "True", said.reason(), said.message())));
        } else if (end.isEmpty()) {
            suspend();
        }
        boolean complete = over && end.filter(JobEnd::success).isPresent();
        write(new JobStatusBuilder(tally.on(status()))
                .withActive(orNull(active.size()))
                .withReady((int) active.stream().filter(Pods::isReady).count())
                .withTerminating(terminating)
                .withStartTime(startTime())
                .withCompletionTime(complete ? time() : null)
                .withConditions(conditions)
                .build());
        if (complete
                && tally.succeeded() > Objects.requireNonNullElse(job.getSpec().getCompletions(), Integer.MAX_VALUE)) {
            record(
                    EventRecorder.Type.Warning,
                    "TooManySucceededPods",
                    "Too many succeeded pods running after completion count reached");
        }
        if (over) {
            end.ifPresent(said -> record(
                    said.success() ? EventRecorder.Type.Normal : EventRecorder.Type.Warning,
                    said.success() ? "Completed" : said.reason(),
                    said.success() ? "Job completed" : said.message()));
        }
    }

    private @Nullable String startTime() {
        if (suspended && end.isEmpty()) {
            return null;
        }
        return Objects.requireNonNullElseGet(status().getStartTime(), this::time);
    }

    private void suspend() {
        Optional<JobCondition> said = conditions.stream()
                .filter(each -> each.getType().equals(SUSPENDED))
                .findFirst();
        boolean before = said.filter(each -> each.getStatus().equals("True")).isPresent();
        if (before == suspended) {
            return;
        }
        said.ifPresent(conditions::remove);
        conditions.add(
                suspended
                        ? condition(SUSPENDED, "True", "JobSuspended", "Job suspended")
                        : condition(SUSPENDED, "False", "JobResumed", "Job resumed"));
        record(
                EventRecorder.Type.Normal,
                suspended ? "Suspended" : "Resumed",
                suspended ? "Job suspended" : "Job resumed");
    }

    private void write(JobStatus status) {
        if (!status.equals(job.getStatus())) {
            job = pods.replaceStatus(new JobBuilder(job).withStatus(status).build());
        }
    }

    private JobCondition condition(String type, String status, String reason, String message) {
        return new JobConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .withLastProbeTime(time())
                .withLastTransitionTime(time())
                .build();
    }

    private void record(EventRecorder.Type type, String reason, String message) {
        cluster.events().record(job, Jobs.NAME, type, reason, message);
    }

    private String time() {
        return now.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static Set<String> uids(List<Pod> pods) {
        return pods.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toCollection(TreeSet::new));
    }
}
