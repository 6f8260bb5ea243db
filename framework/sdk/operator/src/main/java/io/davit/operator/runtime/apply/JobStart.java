package io.davit.operator.runtime.apply;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether an unfinished Job is known never to have started a container. The status of a pod lags behind its
 * containers, so that also takes a cause which keeps the pod from starting. All methods are pure.
 */
final class JobStart {

    /** The reasons of the Events that explain a pod which stays in {@code ContainerCreating}. */
    static final Set<String> SETUP_FAILURES =
            Set.of("FailedMount", "FailedAttachVolume", "FailedMapVolume", "FailedCreatePodSandBox");

    private static final Set<String> STARTING_REASONS = Set.of("ContainerCreating", "PodInitializing");
    private static final String JOB_CONTROLLER = "kubernetes.io/job-controller";

    private JobStart() {}

    /** Returns whether the Job controller has seen the Job, and no pod of it is ready or can have come and gone. */
    static boolean mayBeStuck(Job job) {
        JobStatus status = job.getStatus();
        if (status == null || !countsEveryPod(job)) {
            return false;
        }
        boolean uncounted = status.getUncountedTerminatedPods() != null
                && !(status.getUncountedTerminatedPods().getFailed().isEmpty()
                        && status.getUncountedTerminatedPods().getSucceeded().isEmpty());
        return (status.getStartTime() != null || wasSuspended(job))
                && !uncounted
                && Stream.of(status.getSucceeded(), status.getFailed(), status.getReady(), status.getTerminating())
                        .allMatch(count -> count == null || count == 0);
    }

    /** A suspension and the action {@code Ignore} leave no trace of a pod, and another controller may run pods elsewhere. */
    private static boolean countsEveryPod(Job job) {
        JobSpec spec = job.getSpec();
        boolean ignoresPods = spec.getPodFailurePolicy() != null
                && spec.getPodFailurePolicy().getRules().stream().anyMatch(rule -> "Ignore".equals(rule.getAction()));
        return !ignoresPods
                && (!wasSuspended(job) || Objects.equals(job.getMetadata().getGeneration(), 1L))
                && JOB_CONTROLLER.equals(Objects.requireNonNullElse(spec.getManagedBy(), JOB_CONTROLLER));
    }

    private static boolean wasSuspended(Job job) {
        return job.getStatus().getConditions().stream().anyMatch(each -> "Suspended".equals(each.getType()));
    }

    /**
     * @param job one that {@linkplain #mayBeStuck may be stuck}
     * @param pods all of its pods; none if they cannot be created, as with a missing service account
     * @param hasFailedSetup whether a pod has an Event with one of the {@link #SETUP_FAILURES}
     */
    static boolean isStuck(Job job, List<Pod> pods, Predicate<Pod> hasFailedSetup) {
        return pods.size() >= Objects.requireNonNullElse(job.getStatus().getActive(), 0)
                && pods.stream().allMatch(pod -> isStuck(pod, hasFailedSetup));
    }

    private static boolean isStuck(Pod pod, Predicate<Pod> hasFailedSetup) {
        PodStatus status = pod.getStatus();
        if (pod.isMarkedForDeletion() || status == null || !"Pending".equals(status.getPhase())) {
            return false;
        }
        if (pod.getSpec().getNodeName() == null) {
            return status.getConditions().stream()
                    .anyMatch(each -> "PodScheduled".equals(each.getType()) && "False".equals(each.getStatus()));
        }
        List<ContainerStatus> containers = Stream.concat(
                        status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
                .toList();
        return !containers.isEmpty()
                && containers.stream().allMatch(JobStart::hasNeverStarted)
                && (containers.stream().anyMatch(JobStart::cannotStart) || hasFailedSetup.test(pod));
    }

    private static boolean hasNeverStarted(ContainerStatus container) {
        return container.getState() != null
                && container.getState().getWaiting() != null
                && Objects.requireNonNullElse(container.getRestartCount(), 0) == 0
                && (container.getLastState() == null || container.getLastState().getTerminated() == null);
    }

    private static boolean cannotStart(ContainerStatus container) {
        String reason = container.getState().getWaiting().getReason();
        return reason != null && !STARTING_REASONS.contains(reason);
    }
}
