package io.davit.scheduler.decision;

import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.FilterRunner;
import io.davit.scheduler.plugin.SchedulingException;
import io.davit.scheduler.plugin.ScorePlugin;
import io.davit.scheduler.profile.Extender;
import io.davit.scheduler.profile.Profile;
import java.util.ArrayList;
import java.util.List;

/** The result of a scheduling cycle. It is deterministic for a given state and {@link SchedulerRandom}. */
public sealed interface Decision {

    record NodeSelected(String node) implements Decision {}

    /**
     * @param message the message for the pod's condition and Event
     */
    record Unschedulable(String message) implements Decision {}

    /** Scheduling failed with an error, such as an unavailable extender. */
    record Failed(String message) implements Decision {}

    /** The pod's preemption victims are still terminating. */
    record AwaitingVictims(String message) implements Decision {}

    /**
     * Lower-priority pods must be preempted first.
     *
     * @param message why the pod is currently unschedulable
     */
    record Preempting(String node, List<PodInfo> victims, String message) implements Decision {}

    static Decision schedule(PodInfo pod, ClusterSnapshot cluster, Profile profile, SchedulerRandom schedulerRandom) {
        List<NodeInfo> nodes = cluster.nodes();
        if (nodes.isEmpty()) {
            return new Unschedulable("no nodes available to schedule pods");
        }
        FilterRunner filterRunner = FilterRunner.of(pod, cluster, profile.filters());
        String rejection = filterRunner.preFilterRejection().orElse("");
        if (!rejection.isEmpty()) {
            return new Unschedulable(UnschedulableMessage.forRejectedPod(rejection, nodes.size()));
        }
        FilterResult result;
        try {
            result = FilterResult.findFeasibleNodes(pod, nodes, filterRunner, profile, schedulerRandom);
        } catch (SchedulingException e) {
            return new Failed(String.valueOf(e.getMessage()));
        }
        return switch (result.feasibleNodes().size()) {
            case 0 ->
                profile.preemptionEnabled()
                        ? new Preemption(pod, cluster, filterRunner).preempt(result.rejectedNodes(), schedulerRandom)
                        : new Unschedulable(UnschedulableMessage.summarize(
                                result.rejectedNodes().values()));
            case 1 -> new NodeSelected(result.feasibleNodes().getFirst().name());
            default ->
                new NodeSelected(schedulerRandom
                        .pickOne(highestScoringNodes(pod, result.feasibleNodes(), cluster, profile))
                        .name());
        };
    }

    private static List<NodeInfo> highestScoringNodes(
            PodInfo pod, List<NodeInfo> nodes, ClusterSnapshot cluster, Profile profile) {
        long[] totals = new long[nodes.size()];
        for (ScorePlugin.WeightedPlugin each : profile.scorePlugins()) {
            long[] scores = each.score().scoreNodes(pod, nodes, cluster);
            for (int i = 0; i < totals.length; i++) {
                totals[i] += each.weight() * scores[i];
            }
        }
        for (Extender extender : profile.extenders()) {
            long[] scores = extender.prioritize(pod, nodes);
            for (int i = 0; i < totals.length; i++) {
                totals[i] += scores[i];
            }
        }
        long max = Long.MIN_VALUE;
        List<NodeInfo> best = new ArrayList<>();
        for (int i = 0; i < totals.length; i++) {
            if (totals[i] > max) {
                max = totals[i];
                best.clear();
            }
            if (totals[i] == max) {
                best.add(nodes.get(i));
            }
        }
        return best;
    }
}
