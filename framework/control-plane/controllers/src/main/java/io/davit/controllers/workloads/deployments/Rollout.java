package io.davit.controllers.workloads.deployments;

import io.davit.controllers.workloads.ReplicaCounts;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the next size of each ReplicaSet during a rollout.
 *
 * @param replicas the desired number of pods
 * @param maxSurge the resolved {@code maxSurge}
 * @param maxUnavailable the resolved {@code maxUnavailable}
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment">Rolling
 *     update</a>
 */
record Rollout(int replicas, int maxSurge, int maxUnavailable) {

    /**
     * The replica counts of a ReplicaSet.
     *
     * @param maxReplicas the Deployment's maximum number of pods when this size was chosen; 0 if unknown
     */
    record ReplicaSetSize(String name, int size, int availableReplicas, int maxReplicas) {}

    static Rollout of(Deployment deployment) {
        int replicas = deployment.getSpec().getReplicas();
        DeploymentStrategy strategy = deployment.getSpec().getStrategy();
        if (strategy.getRollingUpdate() == null) {
            return new Rollout(replicas, 0, 0);
        }
        int surge =
                ReplicaCounts.resolveIntOrPercent(strategy.getRollingUpdate().getMaxSurge(), replicas, true);
        int unavailable =
                ReplicaCounts.resolveIntOrPercent(strategy.getRollingUpdate().getMaxUnavailable(), replicas, false);
        return new Rollout(replicas, surge, surge == 0 && unavailable == 0 ? 1 : Math.min(unavailable, replicas));
    }

    /** Returns the maximum number of pods, including the surge. */
    int maxPods() {
        return replicas == 0 ? 0 : replicas + maxSurge;
    }

    int minAvailable() {
        return replicas - maxUnavailable;
    }

    /** Returns the next size of the new ReplicaSet. */
    int nextNewReplicaSetSize(ReplicaSetSize current, List<ReplicaSetSize> old) {
        if (current.size() >= replicas) {
            return replicas;
        }
        int headroom = replicas + maxSurge - current.size() - totalSize(old);
        return headroom <= 0 ? current.size() : Math.min(replicas, current.size() + headroom);
    }

    /**
     * Returns the new sizes of the old ReplicaSets that scale down: first by their unavailable pods, then by as many
     * available pods as can be spared.
     *
     * @param old oldest first
     */
    Map<String, Integer> nextOldReplicaSetSizes(ReplicaSetSize current, List<ReplicaSetSize> old) {
        Map<String, Integer> sizes = new LinkedHashMap<>();
        int spare = current.size() + totalSize(old) - minAvailable() - (current.size() - current.availableReplicas());
        if (spare <= 0) {
            return sizes;
        }
        List<ReplicaSetSize> left = new ArrayList<>();
        for (ReplicaSetSize replicaSetSize : old) {
            int scaleDownCount =
                    Math.min(spare, Math.max(0, replicaSetSize.size() - replicaSetSize.availableReplicas()));
            spare -= scaleDownCount;
            left.add(recordScaleDown(sizes, replicaSetSize, scaleDownCount));
        }
        int available = current.availableReplicas()
                + old.stream().mapToInt(ReplicaSetSize::availableReplicas).sum();
        int excess = available - minAvailable();
        for (ReplicaSetSize replicaSetSize : left) {
            int scaleDownCount = Math.min(Math.max(0, excess), replicaSetSize.size());
            excess -= scaleDownCount;
            recordScaleDown(sizes, replicaSetSize, scaleDownCount);
        }
        return sizes;
    }

    private static ReplicaSetSize recordScaleDown(
            Map<String, Integer> sizes, ReplicaSetSize replicaSetSize, int scaleDownCount) {
        if (scaleDownCount == 0) {
            return replicaSetSize;
        }
        sizes.put(replicaSetSize.name(), replicaSetSize.size() - scaleDownCount);
        return new ReplicaSetSize(
                replicaSetSize.name(),
                replicaSetSize.size() - scaleDownCount,
                replicaSetSize.availableReplicas(),
                replicaSetSize.maxReplicas());
    }

    /**
     * Returns the sizes of all ReplicaSets after proportional scaling, for a Deployment that was scaled during a
     * rollout.
     *
     * @param active the ReplicaSets that have pods, oldest first
     * @param existing the Deployment's current number of pods
     */
    Map<String, Integer> scaleProportionally(List<ReplicaSetSize> active, int existing) {
        int change = maxPods() - totalSize(active);
        List<ReplicaSetSize> largestFirst = new ArrayList<>(change > 0 ? active.reversed() : active);
        largestFirst.sort(Comparator.comparingInt(ReplicaSetSize::size).reversed());
        Map<String, Integer> sizes = new LinkedHashMap<>();
        int left = change;
        for (ReplicaSetSize replicaSetSize : largestFirst) {
            int share = change == 0 ? 0 : proportionalDelta(replicaSetSize, existing);
            int more = change > 0 ? Math.min(share, left) : Math.max(share, left);
            left -= more;
            sizes.put(replicaSetSize.name(), replicaSetSize.size() + more);
        }
        int rest = left;
        largestFirst.stream()
                .findFirst()
                .ifPresent(largest -> sizes.merge(largest.name(), rest, (size, more) -> Math.max(0, size + more)));
        return sizes;
    }

    private int proportionalDelta(ReplicaSetSize replicaSetSize, int existing) {
        if (replicas == 0) {
            return -replicaSetSize.size();
        }
        int before = replicaSetSize.maxReplicas() > 0 ? replicaSetSize.maxReplicas() : existing;
        return before == 0
                ? 0
                : (int) Math.round((double) replicaSetSize.size() * (replicas + maxSurge) / before)
                        - replicaSetSize.size();
    }

    private static int totalSize(List<ReplicaSetSize> parts) {
        return parts.stream().mapToInt(ReplicaSetSize::size).sum();
    }
}
