package io.davit.controllers.workloads.jobs;

import static io.davit.controllers.workloads.ReplicaCounts.nullIfZero;
import static io.davit.controllers.workloads.ReplicaCounts.orZero;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatusBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.UncountedTerminatedPods;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;

/**
 * Counts each terminated pod exactly once, even across controller restarts: its UID is recorded in the status, then its
 * finalizer is removed, and then it is counted.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/job/#job-tracking-with-finalizers">Job
 *     tracking with finalizers</a>
 */
final class TerminatedPodCounter {

    private final boolean indexed;
    private final boolean hasBackoffLimitPerIndex;
    private int succeededCount;
    private int failedCount;
    private final Set<String> uncountedSucceeded = new LinkedHashSet<>();
    private final Set<String> uncountedFailed = new LinkedHashSet<>();
    private final NavigableSet<Integer> completedIndexes;
    private final NavigableSet<Integer> failedIndexes;

    /** Indexes beyond {@code completions} are dropped: an Indexed Job may have been scaled down. */
    TerminatedPodCounter(Job job, JobStatus status) {
        this.indexed = JobPods.isIndexed(job);
        this.hasBackoffLimitPerIndex = job.getSpec().getBackoffLimitPerIndex() != null;
        this.succeededCount = orZero(status.getSucceeded());
        this.failedCount = orZero(status.getFailed());
        this.completedIndexes = CompletionIndexes.parse(status.getCompletedIndexes());
        this.failedIndexes = CompletionIndexes.parse(status.getFailedIndexes());
        int completions = orZero(job.getSpec().getCompletions());
        completedIndexes.tailSet(completions).clear();
        failedIndexes.tailSet(completions).clear();
        if (status.getUncountedTerminatedPods() != null) {
            uncountedSucceeded.addAll(status.getUncountedTerminatedPods().getSucceeded());
            uncountedFailed.addAll(status.getUncountedTerminatedPods().getFailed());
        }
    }

    int succeededCount() {
        return indexed ? completedIndexes.size() : succeededCount + uncountedSucceeded.size();
    }

    int failedCount() {
        return failedCount + uncountedFailed.size();
    }

    NavigableSet<Integer> completedIndexes() {
        return completedIndexes;
    }

    NavigableSet<Integer> failedIndexes() {
        return failedIndexes;
    }

    boolean isUncounted(String uid) {
        return uncountedSucceeded.contains(uid) || uncountedFailed.contains(uid);
    }

    void recordSuccess(String uid) {
        uncountedSucceeded.add(uid);
    }

    void recordFailure(String uid) {
        uncountedFailed.add(uid);
    }

    boolean hasNoUncountedPods() {
        return uncountedSucceeded.isEmpty() && uncountedFailed.isEmpty();
    }

    /** Counts the recorded pods whose finalizers have been removed. */
    void countPodsWithoutFinalizer(Collection<String> trackedUids) {
        succeededCount += (int) uncountedSucceeded.stream()
                .filter(uid -> !trackedUids.contains(uid))
                .count();
        failedCount += (int) uncountedFailed.stream()
                .filter(uid -> !trackedUids.contains(uid))
                .count();
        uncountedSucceeded.retainAll(trackedUids);
        uncountedFailed.retainAll(trackedUids);
    }

    JobStatus applyTo(JobStatus status) {
        return new JobStatusBuilder(status)
                .withSucceeded(nullIfZero(indexed ? completedIndexes.size() : succeededCount))
                .withFailed(nullIfZero(failedCount))
                .withCompletedIndexes(completedIndexes.isEmpty() ? null : CompletionIndexes.format(completedIndexes))
                .withFailedIndexes(hasBackoffLimitPerIndex ? CompletionIndexes.format(failedIndexes) : null)
                .withUncountedTerminatedPods(
                        new UncountedTerminatedPods(List.copyOf(uncountedFailed), List.copyOf(uncountedSucceeded)))
                .build();
    }
}
