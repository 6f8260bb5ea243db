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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One sync of a Job: counts the terminated pods, creates or deletes pods, and updates the status. */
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

    /** With {@code backoffLimitPerIndex}: the failed pod of each index that keeps its finalizer until a new pod carries on its failure count. */
    private final Map<Integer, Pod> awaitingReplacement = new HashMap<>();

    private Optional<Instant> next = Optional.empty();

    JobStep(Cluster cluster, Job job, Dependents<Job, Pod> pods, PodMaker<Job> maker, Release release) {
        this.cluster = cluster;
        this.job = job;
        this.pods = pods;
        this.maker = maker;
        this.release = release;
        this.now = cluster.now();
        this.conditions = new ArrayList<>(status().getConditions());
        this.tally = new Tally(job, status());
        this.suspended = Boolean.TRUE.equals(job.getSpec().getSuspend());
        this.end = JobEnd.said(job);
    }

    Next take() {
        List<Pod> all = pods.of(job);
        if (isFinished() || job.getMetadata().getDeletionTimestamp() != null) {
            all.forEach(release::letGo);
            return Next.change();
        }
        List<Pod> active = active(all);
        count(all, active);
        if (end.filter(JobEnd::success).isPresent()) {
            dismiss(active);
        } else if (end.isPresent()) {
            maker.delete(job, active);
        } else if (suspended) {
            dismiss(active);
        } else {
            keepRunning(all, active);
        }
        report();
        return Stream.concat(next.stream(), JobEnd.deadline(job).filter(time -> end.isEmpty()).stream())
                .min(Comparator.naturalOrder())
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

    /**
     * Records finished pods and whether they end the Job, removes their finalizers, and counts them. In this order none is lost or counted twice.
     */
    private void count(List<Pod> all, List<Pod> active) {
        List<Pod> held = all.stream().filter(release::isHeld).toList();
        tally.settle(uids(held));
        List<Pod> over = held.stream()
                .filter(pod -> end.isPresent()
                        ? Pods.hasEnded(pod) || pods.isDeleted(pod)
                        : Pods.hasEnded(pod) || isFailed(pod))
                .limit(MOST_AT_ONCE)
                .collect(Collectors.toCollection(ArrayList::new));
        over.forEach(this::noteIndex);
        if (end.isEmpty() && job.getSpec().getBackoffLimitPerIndex() != null) {
            findAwaitingReplacement(held, active);
            over.removeAll(awaitingReplacement.values());
        }
        over.stream().filter(pod -> !tally.isNoted(pod.getMetadata().getUid())).forEach(this::note);
        if (end.isEmpty()) {
            long uncounted = awaitingReplacement.values().stream()
                    .filter(pod -> !FailurePolicy.judge(job, pod).isIgnored())
                    .count();
            end = JobEnd.of(job, tally, all.stream().filter(this::isFailed).toList(), uncounted, active, now);
            end.ifPresent(said -> conditions.add(condition(said.target(), "True", said.reason(), said.message())));
        }
        if (over.isEmpty()) {
            return;
        }
        write(new JobStatusBuilder(tally.on(status()))
                .withConditions(conditions)
                .build());
        over.forEach(release::letGo);
        Set<String> left = uids(held);
        left.removeAll(uids(over));
        tally.settle(left);
    }

    private void noteIndex(Pod pod) {
        OptionalInt index = JobPods.isIndexed(job) ? JobPods.index(job, pod) : OptionalInt.empty();
        if (index.isEmpty() || isSettled(index.getAsInt())) {
            return;
        }
        Integer limit = job.getSpec().getBackoffLimitPerIndex();
        if (Pods.phase(pod).equals("Succeeded")) {
            tally.completedIndexes().add(index.getAsInt());
        } else if (limit != null && end.isEmpty()) {
            FailurePolicy.Verdict verdict = FailurePolicy.judge(job, pod);
            if (verdict.action().equals("FailIndex")
                    || (!verdict.isIgnored() && JobPods.failuresBefore(pod) >= limit)) {
                tally.failedIndexes().add(index.getAsInt());
            }
        }
    }

    private boolean isSettled(int index) {
        return tally.completedIndexes().contains(index) || tally.failedIndexes().contains(index);
    }

    private void findAwaitingReplacement(List<Pod> held, List<Pod> active) {
        Set<Integer> running = indexes(active);
        held.stream()
                .filter(pod -> isFailed(pod) && !tally.isNoted(pod.getMetadata().getUid()))
                .sorted(Comparator.comparingInt(JobPods::attempt))
                .forEach(pod -> JobPods.index(job, pod).stream()
                        .filter(index -> !isSettled(index) && !running.contains(index))
                        .forEach(index -> awaitingReplacement.put(index, pod)));
    }

    private Set<Integer> indexes(List<Pod> some) {
        return some.stream()
                .flatMap(pod -> JobPods.index(job, pod).stream().boxed())
                .collect(Collectors.toSet());
    }

    private void note(Pod pod) {
        String uid = pod.getMetadata().getUid();
        boolean indexed = JobPods.isIndexed(job);
        if (Pods.phase(pod).equals("Succeeded")) {
            if (!indexed) {
                tally.noteSuccess(uid);
            }
        } else if ((isFailed(pod) || end.filter(JobEnd::success).isEmpty())
                && (!indexed || JobPods.index(job, pod).isPresent())
                && !FailurePolicy.judge(job, pod).isIgnored()) {
            tally.noteFailure(uid);
        }
    }

    /** A terminating pod counts as failed, unless the replacement policy waits for its final phase. */
    private boolean isFailed(Pod pod) {
        return Pods.hasEnded(pod) ? Pods.phase(pod).equals("Failed") : pods.isDeleted(pod) && !waitsForTermination();
    }

    private boolean waitsForTermination() {
        return "Failed".equals(job.getSpec().getPodReplacementPolicy());
    }

    private List<Pod> active(List<Pod> all) {
        return all.stream()
                .filter(pod -> !Pods.hasEnded(pod) && !pods.isDeleted(pod))
                .toList();
    }

    private List<Pod> terminating(List<Pod> all) {
        return all.stream()
                .filter(pod -> !Pods.hasEnded(pod) && pods.isDeleted(pod))
                .toList();
    }

    /** Deletes excess pods. Their finalizers are removed first, so that they do not count as failed. */
    private void dismiss(List<Pod> unwanted) {
        unwanted.forEach(release::letGo);
        maker.delete(job, unwanted);
    }

    private void keepRunning(List<Pod> all, List<Pod> active) {
        int wanted = wanted(active.size());
        List<Pod> surplus = JobPods.surplus(job, active, wanted);
        if (!surplus.isEmpty()) {
            dismiss(surplus.stream().limit(MOST_AT_ONCE).toList());
            return;
        }
        List<Pod> present = new ArrayList<>(active);
        if (waitsForTermination()) {
            present.addAll(terminating(all));
        }
        int missing = Math.min(wanted - present.size(), MOST_AT_ONCE);
        if (missing > 0 && (job.getSpec().getBackoffLimitPerIndex() != null || isDue(JobPods.mayStart(all)))) {
            maker.create(job, make(present, missing));
        }
    }

    /** Whether a backoff is over. If not, the Job is requeued for its end. */
    private boolean isDue(Instant time) {
        if (time.isAfter(now) && next.filter(earlier -> earlier.isBefore(time)).isEmpty()) {
            next = Optional.of(time);
        }
        return !time.isAfter(now);
    }

    /** Returns the desired number of active pods. */
    private int wanted(int active) {
        JobSpec spec = job.getSpec();
        int parallelism = orZero(spec.getParallelism());
        if (spec.getCompletions() == null) {
            return tally.succeeded() > 0 ? active : parallelism;
        }
        return Math.min(parallelism, spec.getCompletions() - tally.succeeded());
    }

    private List<Pod> make(List<Pod> present, int count) {
        if (!JobPods.isIndexed(job)) {
            return Collections.nCopies(count, JobPods.make(job));
        }
        Set<Integer> taken = indexes(present);
        return IntStream.range(0, orZero(job.getSpec().getCompletions()))
                .filter(index -> !isSettled(index) && !taken.contains(index))
                .limit(count)
                .filter(index -> {
                    Pod failed = awaitingReplacement.get(index);
                    return failed == null || isDue(JobPods.afterBackoff(failed, JobPods.attempt(failed)));
                })
                .mapToObj(index -> JobPods.make(job, index, awaitingReplacement.get(index)))
                .toList();
    }

    private void report() {
        List<Pod> all = pods.of(job);
        List<Pod> active = active(all);
        int terminating = terminating(all).size();
        boolean over = end.isPresent()
                && active.isEmpty()
                && terminating == 0
                && tally.isSettled()
                && all.stream().noneMatch(release::isHeld);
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
        boolean resumed = end.isEmpty() && JobEnd.wasSuspended(job);
        return resumed ? time() : Objects.requireNonNullElseGet(status().getStartTime(), this::time);
    }

    private void suspend() {
        Optional<JobCondition> said = conditions.stream()
                .filter(each -> each.getType().equals(SUSPENDED))
                .findFirst();
        if (JobEnd.wasSuspended(job) == suspended) {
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
