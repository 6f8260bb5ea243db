package io.davit.controllers.workloads.jobs;

import static io.davit.controllers.workloads.ReplicaCounts.nullIfZero;
import static io.davit.controllers.workloads.ReplicaCounts.orZero;

import io.davit.controllers.workloads.ControlledObjects;
import io.davit.controllers.workloads.PodControl;
import io.davit.controllers.workloads.PodStates;
import io.davit.operator.Events;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller.Result;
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
final class JobSync {

    private static final int MAX_PODS_PER_SYNC = 500;
    private static final String SUSPENDED_CONDITION = "Suspended";

    private final Cluster cluster;
    private final ControlledObjects<Job, Pod> pods;
    private final PodControl<Job> podControl;
    private final TrackingFinalizers finalizers;
    private final Instant now;
    private final List<JobCondition> conditions;
    private final TerminatedPodCounter terminatedPodCounter;
    private final boolean suspended;

    private Job job;
    private Optional<JobOutcome> outcome;

    /** With {@code backoffLimitPerIndex}: the failed pod of each index that keeps its finalizer until a new pod carries on its failure count. */
    private final Map<Integer, Pod> failedPodsByIndex = new HashMap<>();

    private Optional<Instant> nextSyncTime = Optional.empty();

    JobSync(
            Cluster cluster,
            Job job,
            ControlledObjects<Job, Pod> pods,
            PodControl<Job> podControl,
            TrackingFinalizers finalizers) {
        this.cluster = cluster;
        this.job = job;
        this.pods = pods;
        this.podControl = podControl;
        this.finalizers = finalizers;
        this.now = cluster.now();
        this.conditions = new ArrayList<>(status().getConditions());
        this.terminatedPodCounter = new TerminatedPodCounter(job, status());
        this.suspended = Boolean.TRUE.equals(job.getSpec().getSuspend());
        this.outcome = JobOutcome.fromConditions(job);
    }

    Result sync() {
        List<Pod> all = pods.claimObjects(job);
        if (isFinished() || job.getMetadata().getDeletionTimestamp() != null) {
            all.forEach(finalizers::removeFinalizer);
            return Result.done();
        }
        List<Pod> active = activePods(all);
        trackFinishedPods(all, active);
        if (outcome.filter(JobOutcome::success).isPresent()) {
            deleteExcessPods(active);
        } else if (outcome.isPresent()) {
            podControl.delete(job, active);
        } else if (suspended) {
            deleteExcessPods(active);
        } else {
            manageActivePods(all, active);
        }
        updateStatus();
        return Stream.concat(
                        nextSyncTime.stream(),
                        JobOutcome.activeDeadline(job).filter(time -> outcome.isEmpty()).stream())
                .min(Comparator.naturalOrder())
                .map(time -> Result.requeueAfter(Duration.between(now, time)))
                .orElse(Result.done());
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
    private void trackFinishedPods(List<Pod> all, List<Pod> active) {
        List<Pod> trackedPods = all.stream().filter(finalizers::hasFinalizer).toList();
        terminatedPodCounter.countPodsWithoutFinalizer(uids(trackedPods));
        List<Pod> finished = trackedPods.stream()
                .filter(pod -> outcome.isPresent()
                        ? PodStates.isTerminal(pod) || pods.isDeleted(pod)
                        : PodStates.isTerminal(pod) || isFailed(pod))
                .limit(MAX_PODS_PER_SYNC)
                .collect(Collectors.toCollection(ArrayList::new));
        finished.forEach(this::recordFinishedIndex);
        if (outcome.isEmpty() && job.getSpec().getBackoffLimitPerIndex() != null) {
            collectPodsAwaitingReplacement(trackedPods, active);
            finished.removeAll(failedPodsByIndex.values());
        }
        finished.stream()
                .filter(pod ->
                        !terminatedPodCounter.isUncounted(pod.getMetadata().getUid()))
                .forEach(this::recordFinishedPod);
        if (outcome.isEmpty()) {
            long uncounted = failedPodsByIndex.values().stream()
                    .filter(pod -> !PodFailureRules.evaluate(job, pod).isIgnored())
                    .count();
            outcome = JobOutcome.evaluate(
                    job,
                    terminatedPodCounter,
                    all.stream().filter(this::isFailed).toList(),
                    uncounted,
                    active,
                    now);
            outcome.ifPresent(outcome -> conditions.add(
                    newCondition(outcome.interimConditionType(), "True", outcome.reason(), outcome.message())));
        }
        if (finished.isEmpty()) {
            return;
        }
        writeStatus(new JobStatusBuilder(terminatedPodCounter.applyTo(status()))
                .withConditions(conditions)
                .build());
        finished.forEach(finalizers::removeFinalizer);
        Set<String> left = uids(trackedPods);
        left.removeAll(uids(finished));
        terminatedPodCounter.countPodsWithoutFinalizer(left);
    }

    private void recordFinishedIndex(Pod pod) {
        OptionalInt index = JobPods.isIndexed(job) ? JobPods.completionIndex(job, pod) : OptionalInt.empty();
        if (index.isEmpty() || isIndexFinished(index.getAsInt())) {
            return;
        }
        Integer limit = job.getSpec().getBackoffLimitPerIndex();
        if (PodStates.phase(pod).equals("Succeeded")) {
            terminatedPodCounter.completedIndexes().add(index.getAsInt());
        } else if (limit != null && outcome.isEmpty()) {
            PodFailureRules.RuleMatch verdict = PodFailureRules.evaluate(job, pod);
            if (verdict.action().equals("FailIndex")
                    || (!verdict.isIgnored() && JobPods.indexFailureCount(pod) >= limit)) {
                terminatedPodCounter.failedIndexes().add(index.getAsInt());
            }
        }
    }

    private boolean isIndexFinished(int index) {
        return terminatedPodCounter.completedIndexes().contains(index)
                || terminatedPodCounter.failedIndexes().contains(index);
    }

    private void collectPodsAwaitingReplacement(List<Pod> trackedPods, List<Pod> active) {
        Set<Integer> running = completionIndexesOf(active);
        trackedPods.stream()
                .filter(pod -> isFailed(pod)
                        && !terminatedPodCounter.isUncounted(pod.getMetadata().getUid()))
                .sorted(Comparator.comparingInt(JobPods::attemptNumber))
                .forEach(pod -> JobPods.completionIndex(job, pod).stream()
                        .filter(index -> !isIndexFinished(index) && !running.contains(index))
                        .forEach(index -> failedPodsByIndex.put(index, pod)));
    }

    private Set<Integer> completionIndexesOf(List<Pod> subset) {
        return subset.stream()
                .flatMap(pod -> JobPods.completionIndex(job, pod).stream().boxed())
                .collect(Collectors.toSet());
    }

    private void recordFinishedPod(Pod pod) {
        String uid = pod.getMetadata().getUid();
        boolean indexed = JobPods.isIndexed(job);
        if (PodStates.phase(pod).equals("Succeeded")) {
            if (!indexed) {
                terminatedPodCounter.recordSuccess(uid);
            }
        } else if ((isFailed(pod) || outcome.filter(JobOutcome::success).isEmpty())
                && (!indexed || JobPods.completionIndex(job, pod).isPresent())
                && !PodFailureRules.evaluate(job, pod).isIgnored()) {
            terminatedPodCounter.recordFailure(uid);
        }
    }

    /** A terminating pod counts as failed, unless the replacement policy waits for its final phase. */
    private boolean isFailed(Pod pod) {
        return PodStates.isTerminal(pod)
                ? PodStates.phase(pod).equals("Failed")
                : pods.isDeleted(pod) && !onlyReplacesFailedPods();
    }

    private boolean onlyReplacesFailedPods() {
        return "Failed".equals(job.getSpec().getPodReplacementPolicy());
    }

    private List<Pod> activePods(List<Pod> all) {
        return all.stream()
                .filter(pod -> !PodStates.isTerminal(pod) && !pods.isDeleted(pod))
                .toList();
    }

    private List<Pod> terminatingPods(List<Pod> all) {
        return all.stream()
                .filter(pod -> !PodStates.isTerminal(pod) && pods.isDeleted(pod))
                .toList();
    }

    /** Deletes excess pods. Their finalizers are removed first, so that they do not count as failed. */
    private void deleteExcessPods(List<Pod> unwanted) {
        unwanted.forEach(finalizers::removeFinalizer);
        podControl.delete(job, unwanted);
    }

    private void manageActivePods(List<Pod> all, List<Pod> active) {
        int desired = desiredActiveCount(active.size());
        List<Pod> surplus = JobPods.excessPods(job, active, desired);
        if (!surplus.isEmpty()) {
            deleteExcessPods(surplus.stream().limit(MAX_PODS_PER_SYNC).toList());
            return;
        }
        List<Pod> existing = new ArrayList<>(active);
        if (onlyReplacesFailedPods()) {
            existing.addAll(terminatingPods(all));
        }
        int missing = Math.min(desired - existing.size(), MAX_PODS_PER_SYNC);
        if (missing > 0
                && (job.getSpec().getBackoffLimitPerIndex() != null
                        || isBackoffOver(JobPods.nextPodCreationTime(all)))) {
            podControl.create(job, newPods(existing, missing));
        }
    }

    /** Whether a backoff is over. If not, the Job is requeued for its end. */
    private boolean isBackoffOver(Instant time) {
        if (time.isAfter(now)
                && nextSyncTime.filter(previous -> previous.isBefore(time)).isEmpty()) {
            nextSyncTime = Optional.of(time);
        }
        return !time.isAfter(now);
    }

    /** Returns the desired number of active pods. */
    private int desiredActiveCount(int active) {
        JobSpec spec = job.getSpec();
        int parallelism = orZero(spec.getParallelism());
        if (spec.getCompletions() == null) {
            return terminatedPodCounter.succeededCount() > 0 ? active : parallelism;
        }
        return Math.min(parallelism, spec.getCompletions() - terminatedPodCounter.succeededCount());
    }

    private List<Pod> newPods(List<Pod> existing, int count) {
        if (!JobPods.isIndexed(job)) {
            return Collections.nCopies(count, JobPods.build(job));
        }
        Set<Integer> used = completionIndexesOf(existing);
        return IntStream.range(0, orZero(job.getSpec().getCompletions()))
                .filter(index -> !isIndexFinished(index) && !used.contains(index))
                .limit(count)
                .filter(index -> {
                    Pod failed = failedPodsByIndex.get(index);
                    return failed == null
                            || isBackoffOver(JobPods.backoffExpiry(failed, JobPods.attemptNumber(failed)));
                })
                .mapToObj(index -> JobPods.build(job, index, failedPodsByIndex.get(index)))
                .toList();
    }

    private void updateStatus() {
        List<Pod> all = pods.claimObjects(job);
        List<Pod> active = activePods(all);
        int terminating = terminatingPods(all).size();
        boolean finished = outcome.isPresent()
                && active.isEmpty()
                && terminating == 0
                && terminatedPodCounter.hasNoUncountedPods()
                && all.stream().noneMatch(finalizers::hasFinalizer);
        if (finished) {
            outcome.ifPresent(outcome -> conditions.add(
                    newCondition(outcome.terminalConditionType(), "True", outcome.reason(), outcome.message())));
        } else if (outcome.isEmpty()) {
            updateSuspendedCondition();
        }
        boolean complete = finished && outcome.filter(JobOutcome::success).isPresent();
        writeStatus(new JobStatusBuilder(terminatedPodCounter.applyTo(status()))
                .withActive(nullIfZero(active.size()))
                .withReady((int) active.stream().filter(PodStates::isReady).count())
                .withTerminating(terminating)
                .withStartTime(startTime())
                .withCompletionTime(complete ? timestamp() : null)
                .withConditions(conditions)
                .build());
        if (complete
                && terminatedPodCounter.succeededCount()
                        > Objects.requireNonNullElse(job.getSpec().getCompletions(), Integer.MAX_VALUE)) {
            recordEvent(
                    Events.Type.WARNING,
                    "TooManySucceededPods",
                    "Too many succeeded pods running after completion count reached");
        }
        if (finished) {
            outcome.ifPresent(outcome -> recordEvent(
                    outcome.success() ? Events.Type.NORMAL : Events.Type.WARNING,
                    outcome.success() ? "Completed" : outcome.reason(),
                    outcome.success() ? "Job completed" : outcome.message()));
        }
    }

    private @Nullable String startTime() {
        if (suspended && outcome.isEmpty()) {
            return null;
        }
        boolean resumed = outcome.isEmpty() && JobOutcome.wasSuspended(job);
        return resumed ? timestamp() : Objects.requireNonNullElseGet(status().getStartTime(), this::timestamp);
    }

    private void updateSuspendedCondition() {
        Optional<JobCondition> condition = conditions.stream()
                .filter(each -> each.getType().equals(SUSPENDED_CONDITION))
                .findFirst();
        if (JobOutcome.wasSuspended(job) == suspended) {
            return;
        }
        condition.ifPresent(conditions::remove);
        conditions.add(
                suspended
                        ? newCondition(SUSPENDED_CONDITION, "True", "JobSuspended", "Job suspended")
                        : newCondition(SUSPENDED_CONDITION, "False", "JobResumed", "Job resumed"));
        recordEvent(
                Events.Type.NORMAL, suspended ? "Suspended" : "Resumed", suspended ? "Job suspended" : "Job resumed");
    }

    private void writeStatus(JobStatus status) {
        if (!status.equals(job.getStatus())) {
            job = pods.replaceStatus(new JobBuilder(job).withStatus(status).build());
        }
    }

    private JobCondition newCondition(String type, String status, String reason, String message) {
        return new JobConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .withLastProbeTime(timestamp())
                .withLastTransitionTime(timestamp())
                .build();
    }

    private void recordEvent(Events.Type type, String reason, String message) {
        cluster.events().from(JobController.NAME).record(job, type, reason, message);
    }

    private String timestamp() {
        return now.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static Set<String> uids(List<Pod> pods) {
        return pods.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toCollection(TreeSet::new));
    }
}
