package io.davit.scheduler.decision;

import io.davit.scheduler.cluster.ClusterState;
import io.davit.scheduler.cluster.NodeState;
import io.davit.scheduler.cluster.PodDemand;
import io.davit.scheduler.plugin.Failure;
import io.davit.scheduler.plugin.Fitness;
import io.davit.scheduler.plugin.Score;
import io.davit.scheduler.profile.Extender;
import io.davit.scheduler.profile.Profile;
import java.util.ArrayList;
import java.util.List;

/** The result of a scheduling cycle. It is deterministic for a given state and {@link Variation}. */
public sealed interface Decision {

    record Chosen(String node) implements Decision {}

    /**
     * @param message the message for the pod's condition and Event
     */
    record Nowhere(String message) implements Decision {}

    /** Scheduling failed with an error, such as an unavailable extender. */
    record Failed(String message) implements Decision {}

    /** The pod's preemption victims are still terminating. */
    record Waiting(String message) implements Decision {}

    /**
     * Lower-priority pods must be preempted first.
     *
     * @param message why the pod is currently unschedulable
     */
    record Preempting(String node, List<PodDemand> victims, String message) implements Decision {}

    static Decision of(PodDemand pod, ClusterState cluster, Profile profile, Variation variation) {
        List<NodeState> nodes = cluster.nodes();
        if (nodes.isEmpty()) {
            return new Nowhere("no nodes available to schedule pods");
        }
        Fitness fitness = Fitness.of(pod, cluster, profile.filters());
        String refusal = fitness.refusal().orElse("");
        if (!refusal.isEmpty()) {
            return new Nowhere(FailureText.ofPod(refusal, nodes.size()));
        }
        Search found;
        try {
            found = Search.of(pod, nodes, fitness, profile, variation);
        } catch (Failure e) {
            return new Failed(String.valueOf(e.getMessage()));
        }
        return switch (found.fitting().size()) {
            case 0 ->
                profile.preempting()
                        ? new Preemption(pod, cluster, fitness).instead(found.rejected(), variation)
                        : new Nowhere(FailureText.counted(found.rejected().values()));
            case 1 -> new Chosen(found.fitting().getFirst().name());
            default ->
                new Chosen(variation
                        .oneOf(best(pod, found.fitting(), cluster, profile))
                        .name());
        };
    }

    private static List<NodeState> best(PodDemand pod, List<NodeState> nodes, ClusterState cluster, Profile profile) {
        long[] totals = new long[nodes.size()];
        for (Score.Weighted each : profile.scores()) {
            long[] scores = each.score().of(pod, nodes, cluster);
            for (int i = 0; i < totals.length; i++) {
                totals[i] += each.weight() * scores[i];
            }
        }
        for (Extender extender : profile.extenders()) {
            long[] scores = extender.scores(pod, nodes);
            for (int i = 0; i < totals.length; i++) {
                totals[i] += scores[i];
            }
        }
        long most = Long.MIN_VALUE;
        List<NodeState> best = new ArrayList<>();
        for (int i = 0; i < totals.length; i++) {
            if (totals[i] > most) {
                most = totals[i];
                best.clear();
            }
            if (totals[i] == most) {
                best.add(nodes.get(i));
            }
        }
        return best;
    }
}
