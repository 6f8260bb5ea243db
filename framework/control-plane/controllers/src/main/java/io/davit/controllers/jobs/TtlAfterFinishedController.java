package io.davit.controllers.jobs;

import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * Deletes a Job in the foreground, {@code ttlSecondsAfterFinished} after it completes or fails.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/ttlafterfinished/">Automatic cleanup for
 *     finished Jobs</a>
 */
public final class TtlAfterFinishedController implements Controller {

    @Override
    public String name() {
        return "ttl-after-finished-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Job> jobs = cluster.watch(Job.class, job -> expiryTime(job).isPresent() ? Key.of(job) : null);
        return key -> {
            Optional<Job> job =
                    jobs.get(key).filter(found -> found.getMetadata().getDeletionTimestamp() == null);
            Optional<Instant> expiry = job.flatMap(TtlAfterFinishedController::expiryTime);
            if (job.isEmpty() || expiry.isEmpty()) {
                return Result.done();
            }
            Duration left = Duration.between(cluster.now(), expiry.get());
            if (left.isPositive()) {
                return Result.requeueAfter(left);
            }
            // The cached Job may have been replaced, or its TTL extended.
            cluster.api().deleteUnchanged(job.get(), DeletionPropagation.FOREGROUND);
            return Result.done();
        };
    }

    /** Returns when the Job's TTL expires; empty if it has not finished or has no TTL. */
    static Optional<Instant> expiryTime(Job job) {
        Integer seconds = job.getSpec().getTtlSecondsAfterFinished();
        return seconds == null || job.getStatus() == null
                ? Optional.empty()
                : job.getStatus().getConditions().stream()
                        .filter(condition -> condition.getStatus().equals("True")
                                && (condition.getType().equals("Complete")
                                        || condition.getType().equals("Failed")))
                        .map(JobCondition::getLastTransitionTime)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .map(finished -> Instant.parse(finished).plusSeconds(seconds));
    }
}
