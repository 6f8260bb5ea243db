package io.davit.scheduler;

import io.davit.operator.controller.Controller.Result;
import io.davit.scheduler.binding.Binder;
import io.davit.scheduler.binding.PodStatusPatcher;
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
        SchedulingLoop schedulingLoop,
        SchedulingQueue queue,
        Binder binder,
        VolumeBinder volumeBinder,
        DeviceBinder deviceBinder,
        VictimEvictor victimEvictor,
        PodStatusPatcher statusPatcher) {

    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    Result execute(Pod pod, Profile profile, Decision decision) {
        return switch (decision) {
            case Decision.NodeSelected(String nodeName) -> onNodeSelected(pod, profile, nodeName);
            case Decision.Unschedulable(String message) -> {
                schedulingLoop.findClaimToDeallocate(pod).ifPresent(deviceBinder::deallocate);
                yield requeue(pod, "Unschedulable", message, "");
            }
            case Decision.Failed(String message) -> requeue(pod, "SchedulerError", message, PodInfo.nominatedNode(pod));
            case Decision.AwaitingVictims(String message) ->
                requeue(pod, "Unschedulable", message, PodInfo.nominatedNode(pod));
            case Decision.Preempting preempting -> {
                victimEvictor.evict(preempting.victims(), pod, preempting.node());
                schedulingLoop
                        .findLowerPriorityNominatedPods(pod, preempting.node())
                        .forEach(other -> statusPatcher.setNominatedNode(other.pod(), ""));
                yield requeue(pod, "Unschedulable", preempting.message(), preempting.node());
            }
        };
    }

    private Result onNodeSelected(Pod pod, Profile profile, String nodeName) {
        VolumePlan plan = schedulingLoop.planVolumeBindings(pod, nodeName);
        if (!plan.isFullyBound() || schedulingLoop.hasPendingPvc(pod)) {
            queue.markWaitingForClaims(pod);
            volumeBinder.requestBinding(plan, nodeName);
            nominate(pod, nodeName);
            return Result.done(); // the message is about a claim
        }
        if (!deviceBinder.bindClaims(schedulingLoop.assumedClaimsOf(pod))) {
            schedulingLoop.forgetPod(pod);
            return Result.requeueAfter(RETRY_DELAY);
        }
        schedulingLoop.finishClaimBinding(pod);
        try {
            Optional<Duration> preparation = deviceBinder.remainingBindingWait(schedulingLoop.resourceClaims(pod));
            if (preparation.isPresent()) {
                queue.markWaitingForClaims(pod);
                nominate(pod, nodeName);
                return Result.requeueAfter(preparation.get());
            }
            if (!binder.bind(pod, profile, nodeName)) {
                schedulingLoop.forgetPod(pod);
                return Result.requeueAfter(RETRY_DELAY); // retried unless it is deleted or bound by then
            }
            return Result.done();
        } catch (SchedulingException e) {
            schedulingLoop.forgetPod(pod);
            return requeue(pod, "SchedulerError", String.valueOf(e.getMessage()), "");
        }
    }

    /** Nominates the node, so that the next attempt uses it again. */
    private void nominate(Pod pod, String nodeName) {
        if (!nodeName.equals(PodInfo.nominatedNode(pod))) {
            statusPatcher.setNominatedNode(pod, nodeName);
        }
    }

    private Result requeue(Pod pod, String reason, String message, String nominatedNodeName) {
        queue.recordFailure(pod, reason.equals("SchedulerError"));
        binder.reportFailure(pod, reason, message, nominatedNodeName);
        return Result.requeueAfter(queue.remainingBackoff(pod));
    }
}
