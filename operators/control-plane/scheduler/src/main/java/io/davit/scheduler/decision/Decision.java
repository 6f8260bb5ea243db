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

/** Where a pod goes. The same state and the same {@link Variation} give the same answer. */
public sealed interface Decision {

    record Chosen(String node) implements Decision {}

    /** @param message as the pod's condition and Event say it */
    record Nowhere(String message) implements Decision {}

    /** Somebody who had to be asked did not answer. */
    record Failed(String message) implements Decision {}

    /** Pods that were taken away for it are still stopping. */
    record Waiting(String message) implements Decision {}

    /**
     * Pods of lower priority have to go first.
     *
     * @param message why it fits nowhere now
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
