package io.davit.controllers.workloads.jobs;

import static io.davit.controllers.workloads.ReplicaCounts.orNull;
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
    private final boolean perIndex;
    private int succeeded;
    private int failed;
    private final Set<String> newlySucceeded = new LinkedHashSet<>();
    private final Set<String> newlyFailed = new LinkedHashSet<>();
    private final NavigableSet<Integer> completedIndexes;
    private final NavigableSet<Integer> failedIndexes;

    /** Indexes beyond {@code completions} are dropped: an Indexed Job may have been scaled down. */
    TerminatedPodCounter(Job job, JobStatus status) {
        this.indexed = JobPods.isIndexed(job);
        this.perIndex = job.getSpec().getBackoffLimitPerIndex() != null;
        this.succeeded = orZero(status.getSucceeded());
        this.failed = orZero(status.getFailed());
        this.completedIndexes = CompletionIndexes.parse(status.getCompletedIndexes());
        this.failedIndexes = CompletionIndexes.parse(status.getFailedIndexes());
        int completions = orZero(job.getSpec().getCompletions());
        completedIndexes.tailSet(completions).clear();
        failedIndexes.tailSet(completions).clear();
        if (status.getUncountedTerminatedPods() != null) {
            newlySucceeded.addAll(status.getUncountedTerminatedPods().getSucceeded());
            newlyFailed.addAll(status.getUncountedTerminatedPods().getFailed());
        }
    }

    int succeeded() {
        return indexed ? completedIndexes.size() : succeeded + newlySucceeded.size();
    }

    int failed() {
        return failed + newlyFailed.size();
    }

    NavigableSet<Integer> completedIndexes() {
        return completedIndexes;
    }

    NavigableSet<Integer> failedIndexes() {
        return failedIndexes;
    }

    boolean isRecorded(String uid) {
        return newlySucceeded.contains(uid) || newlyFailed.contains(uid);
    }

    void recordSuccess(String uid) {
        newlySucceeded.add(uid);
    }

    void recordFailure(String uid) {
        newlyFailed.add(uid);
    }

    boolean isSettled() {
        return newlySucceeded.isEmpty() && newlyFailed.isEmpty();
    }

    /** Counts the recorded pods whose finalizers have been removed. */
    void settle(Collection<String> held) {
        succeeded +=
                (int) newlySucceeded.stream().filter(uid -> !held.contains(uid)).count();
        failed += (int) newlyFailed.stream().filter(uid -> !held.contains(uid)).count();
        newlySucceeded.retainAll(held);
        newlyFailed.retainAll(held);
    }

    JobStatus applyTo(JobStatus status) {
        return new JobStatusBuilder(status)
                .withSucceeded(orNull(indexed ? completedIndexes.size() : succeeded))
                .withFailed(orNull(failed))
                .withCompletedIndexes(completedIndexes.isEmpty() ? null : CompletionIndexes.format(completedIndexes))
                .withFailedIndexes(perIndex ? CompletionIndexes.format(failedIndexes) : null)
                .withUncountedTerminatedPods(
                        new UncountedTerminatedPods(List.copyOf(newlyFailed), List.copyOf(newlySucceeded)))
                .build();
    }
}
