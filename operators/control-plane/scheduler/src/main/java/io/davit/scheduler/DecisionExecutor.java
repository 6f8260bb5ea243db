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

    private static final Duration SOON = Duration.ofMillis(50);

    Result of(Pod pod, Profile profile, Decision decision) {
        return switch (decision) {
            case Decision.Chosen(String node) -> chosen(pod, profile, node);
            case Decision.Unschedulable(String message) -> {
                placement.idleClaim(pod).ifPresent(devices::release);
                yield later(pod, "Unschedulable", message, "");
            }
            case Decision.Failed(String message) -> later(pod, "SchedulerError", message, PodInfo.nominatedNode(pod));
            case Decision.Waiting(String message) -> later(pod, "Unschedulable", message, PodInfo.nominatedNode(pod));
            case Decision.Preempting preempting -> {
                victims.remove(preempting.victims(), pod, preempting.node());
                placement.displaced(pod, preempting.node()).forEach(other -> status.nominate(other.pod(), ""));
                yield later(pod, "Unschedulable", preempting.message(), preempting.node());
            }
        };
    }

    private Result chosen(Pod pod, Profile profile, String node) {
        VolumePlan plan = placement.volumes(pod, node);
        if (!plan.isDone()) {
            queue.waitsForClaims(pod);
            volumes.ask(plan, node);
            nominate(pod, node);
            return Result.done(); // the message is about a claim
        }
        if (!devices.write(placement.promised(pod))) {
            placement.undo(pod);
            return Result.requeueAfter(SOON);
        }
        placement.kept(pod);
        try {
            Optional<Duration> preparation = devices.preparation(placement.claims(pod));
            if (preparation.isPresent()) {
                queue.waitsForClaims(pod);
                nominate(pod, node);
                return Result.requeueAfter(preparation.get());
            }
            if (!binder.bind(pod, profile, node)) {
                placement.undo(pod);
                return Result.requeueAfter(SOON); // retried unless it is deleted or bound by then
            }
            return Result.done();
        } catch (SchedulingException e) {
            placement.undo(pod);
            return later(pod, "SchedulerError", String.valueOf(e.getMessage()), "");
        }
    }

    /** Nominates the node, so that the next attempt uses it again. */
    private void nominate(Pod pod, String node) {
        if (!node.equals(PodInfo.nominatedNode(pod))) {
            status.nominate(pod, node);
        }
    }

    private Result later(Pod pod, String reason, String message, String nominated) {
        queue.failed(pod, reason.equals("SchedulerError"));
        binder.report(pod, reason, message, nominated);
        return Result.requeueAfter(queue.pause(pod));
    }
}
