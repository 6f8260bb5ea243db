package io.davit.scheduler;

import io.davit.operator.controller.Controller.Result;
import io.davit.scheduler.binding.Binder;
import io.davit.scheduler.binding.PodStatusPatch;
import io.davit.scheduler.binding.VictimEvictor;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.decision.Decision;
import io.davit.scheduler.plugin.SchedulingException;
import io.davit.scheduler.plugin.devices.DeviceBinder;
import io.davit.scheduler.plugin.volumes.VolumeBinder;
import io.davit.scheduler.plugin.volumes.VolumePlan;
import io.davit.scheduler.profile.Profile;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Optional;

/** Carries out a scheduling decision. */
record DecisionExecutor(
        SchedulingLoop placement,
        SchedulingQueue queue,
        Binder binder,
        VolumeBinder volumes,
        DeviceBinder devices,
        VictimEvictor victims,
        PodStatusPatch status) {

    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    Result of(Pod pod, Profile profile, Decision decision) {
        return switch (decision) {
            case Decision.Chosen(String node) -> onNodeSelected(pod, profile, node);
            case Decision.Unschedulable(String message) -> {
                placement.idleClaim(pod).ifPresent(devices::release);
                yield requeue(pod, "Unschedulable", message, "");
            }
            case Decision.Failed(String message) -> requeue(pod, "SchedulerError", message, PodInfo.nominatedNode(pod));
            case Decision.Waiting(String message) -> requeue(pod, "Unschedulable", message, PodInfo.nominatedNode(pod));
            case Decision.Preempting preempting -> {
                victims.remove(preempting.victims(), pod, preempting.node());
                placement
                        .displacedNominations(pod, preempting.node())
                        .forEach(other -> status.nominate(other.pod(), ""));
                yield requeue(pod, "Unschedulable", preempting.message(), preempting.node());
            }
        };
    }

    private Result onNodeSelected(Pod pod, Profile profile, String node) {
        VolumePlan plan = placement.volumes(pod, node);
        if (!plan.isDone()) {
            queue.waitsForClaims(pod);
            volumes.requestBinding(plan, node);
            nominate(pod, node);
            return Result.done(); // the message is about a claim
        }
        if (!devices.write(placement.assumedClaimsOf(pod))) {
            placement.undo(pod);
            return Result.requeueAfter(RETRY_DELAY);
        }
        placement.confirmClaims(pod);
        try {
            Optional<Duration> preparation = devices.preparation(placement.claims(pod));
            if (preparation.isPresent()) {
                queue.waitsForClaims(pod);
                nominate(pod, node);
                return Result.requeueAfter(preparation.get());
            }
            if (!binder.bind(pod, profile, node)) {
                placement.undo(pod);
                return Result.requeueAfter(RETRY_DELAY); // retried unless it is deleted or bound by then
            }
            return Result.done();
        } catch (SchedulingException e) {
            placement.undo(pod);
            return requeue(pod, "SchedulerError", String.valueOf(e.getMessage()), "");
        }
    }

    /** Nominates the node, so that the next attempt uses it again. */
    private void nominate(Pod pod, String node) {
        if (!node.equals(PodInfo.nominatedNode(pod))) {
            status.nominate(pod, node);
        }
    }

    private Result requeue(Pod pod, String reason, String message, String nominated) {
        queue.recordFailure(pod, reason.equals("SchedulerError"));
        binder.report(pod, reason, message, nominated);
        return Result.requeueAfter(queue.backoff(pod));
    }
}
