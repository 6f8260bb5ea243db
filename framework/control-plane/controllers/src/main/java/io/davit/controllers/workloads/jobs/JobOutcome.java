package io.davit.controllers.workloads.jobs;

import io.davit.controllers.workloads.ReplicaCounts;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.SuccessPolicyRule;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;

/**
 * The outcome of a Job. A Job finishes in two steps: first it gets an interim condition and its pods are deleted; then,
 * once none remain, it gets {@code Complete} or {@code Failed}.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/job/#terminal-job-conditions">Terminal Job
 *     conditions</a>
 */
record JobOutcome(boolean success, String reason, String message) {

    private static final String FAILURE_TARGET_CONDITION = "FailureTarget";
    private static final String SUCCESS_CRITERIA_MET_CONDITION = "SuccessCriteriaMet";

    /** Returns the type of the interim condition. */
    String interimConditionType() {
        return success ? SUCCESS_CRITERIA_MET_CONDITION : FAILURE_TARGET_CONDITION;
    }

    /** Returns the type of the terminal condition. */
    String terminalConditionType() {
        return success ? "Complete" : "Failed";
    }

    /** Returns the outcome that the Job's conditions already record. */
    static Optional<JobOutcome> fromConditions(Job job) {
        return job.getStatus() == null
                ? Optional.empty()
                : job.getStatus().getConditions().stream()
                        .filter(each -> each.getStatus().equals("True"))
                        .filter(each -> each.getType().equals(FAILURE_TARGET_CONDITION)
                                || each.getType().equals(SUCCESS_CRITERIA_MET_CONDITION))
                        .findFirst()
                        .map(JobOutcome::of);
    }

    private static JobOutcome of(JobCondition condition) {
        return new JobOutcome(
                condition.getType().equals(SUCCESS_CRITERIA_MET_CONDITION),
                condition.getReason(),
                condition.getMessage());
    }

    /**
     * Whether the Job is over now.
     *
     * @param failed its failed pods that still exist
     * @param uncounted how many failures the tally does not have yet
     * @param active its pods that have not ended
     */
    static Optional<JobOutcome> evaluate(
            Job job, TerminatedPodCounter counter, List<Pod> failed, long uncounted, List<Pod> active, Instant now) {
        JobSpec spec = job.getSpec();
        Optional<String> policy = failed.stream()
                .map(pod -> PodFailureRules.evaluate(job, pod))
                .filter(verdict -> verdict.action().equals("FailJob"))
                .map(PodFailureRules.RuleMatch::message)
                .findFirst();
        if (policy.isPresent()) {
            return failure("PodFailurePolicy", policy.get());
        }
        int limit = ReplicaCounts.orZero(spec.getBackoffLimit());
        if (counter.failedCount() + uncounted > limit || exceedsBackoffLimit(spec, active, limit)) {
            return failure("BackoffLimitExceeded", "Job has reached the specified backoff limit");
        }
        if (activeDeadline(job).filter(end -> !end.isAfter(now)).isPresent()) {
            return failure("DeadlineExceeded", "Job was active longer than specified deadline");
        }
        if (spec.getMaxFailedIndexes() != null && counter.failedIndexes().size() > spec.getMaxFailedIndexes()) {
            return failure(
                    "MaxFailedIndexesExceeded", "Job has exceeded the specified maximal number of failed indexes");
        }
        Integer completions = spec.getCompletions();
        if (completions != null
                && !counter.failedIndexes().isEmpty()
                && counter.failedIndexes().size() + counter.completedIndexes().size() >= completions) {
            return failure("FailedIndexes", "Job has failed indexes");
        }
        Optional<JobOutcome> early = matchSuccessPolicy(spec, counter.completedIndexes());
        if (early.isPresent()) {
            return early;
        }
        boolean complete = completions == null
                ? counter.succeededCount() > 0 && (active.isEmpty() || Boolean.TRUE.equals(spec.getSuspend()))
                : counter.succeededCount() >= completions;
        return complete
                ? Optional.of(new JobOutcome(true, "CompletionsReached", "Reached expected number of succeeded pods"))
                : Optional.empty();
    }

    /** Returns when the Job exceeds {@code activeDeadlineSeconds}. */
    static Optional<Instant> activeDeadline(Job job) {
        Long seconds = job.getSpec().getActiveDeadlineSeconds();
        return seconds == null
                        || job.getStatus() == null
                        || job.getStatus().getStartTime() == null
                        || Boolean.TRUE.equals(job.getSpec().getSuspend())
                        || wasSuspended(job)
                ? Optional.empty()
                : Optional.of(Instant.parse(job.getStatus().getStartTime()).plusSeconds(seconds));
    }

    /** Whether the status says that the Job is suspended. A start time that it still has is obsolete. */
    static boolean wasSuspended(Job job) {
        return job.getStatus() != null
                && job.getStatus().getConditions().stream()
                        .anyMatch(each -> each.getType().equals("Suspended")
                                && each.getStatus().equals("True"));
    }

    private static boolean exceedsBackoffLimit(JobSpec spec, List<Pod> active, int limit) {
        if (!"OnFailure".equals(spec.getTemplate().getSpec().getRestartPolicy())) {
            return false;
        }
        int restarts = active.stream().mapToInt(JobPods::restartCount).sum();
        return limit == 0 ? restarts > 0 : restarts >= limit;
    }

    /** Evaluates the success policy. */
    private static Optional<JobOutcome> matchSuccessPolicy(JobSpec spec, NavigableSet<Integer> completed) {
        if (spec.getSuccessPolicy() == null) {
            return Optional.empty();
        }
        List<SuccessPolicyRule> rules = spec.getSuccessPolicy().getRules();
        for (int i = 0; i < rules.size(); i++) {
            SuccessPolicyRule rule = rules.get(i);
            NavigableSet<Integer> desired = CompletionIndexes.parse(rule.getSucceededIndexes());
            long done = desired.isEmpty()
                    ? completed.size()
                    : desired.stream().filter(completed::contains).count();
            int required = rule.getSucceededCount() == null ? desired.size() : rule.getSucceededCount();
            if (required > 0 && done >= required) {
                return Optional.of(new JobOutcome(true, "SuccessPolicy", "Matched rules at index " + i));
            }
        }
        return Optional.empty();
    }

    private static Optional<JobOutcome> failure(String reason, String message) {
        return Optional.of(new JobOutcome(false, reason, message));
    }
}
