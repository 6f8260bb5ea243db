package io.davit.controllers.workloads.deployments;

import io.davit.controllers.workloads.Amounts;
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
 * @param surge the resolved {@code maxSurge}
 * @param unavailable the resolved {@code maxUnavailable}
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment">Rolling
 *     update</a>
 */
record Rollout(int replicas, int surge, int unavailable) {

    /**
     * The replica counts of a ReplicaSet.
     *
     * @param most the Deployment's maximum number of pods when this size was chosen; 0 if unknown
     */
    record Part(String name, int size, int available, int most) {}

    static Rollout of(Deployment deployment) {
        int replicas = deployment.getSpec().getReplicas();
        DeploymentStrategy strategy = deployment.getSpec().getStrategy();
        if (strategy.getRollingUpdate() == null) {
            return new Rollout(replicas, 0, 0);
        }
        int surge = Amounts.share(strategy.getRollingUpdate().getMaxSurge(), replicas, true);
        int unavailable = Amounts.share(strategy.getRollingUpdate().getMaxUnavailable(), replicas, false);
        return new Rollout(replicas, surge, surge == 0 && unavailable == 0 ? 1 : Math.min(unavailable, replicas));
    }

    /** Returns the maximum number of pods, including the surge. */
    int most() {
        return replicas == 0 ? 0 : replicas + surge;
    }

    int fewestAvailable() {
        return replicas - unavailable;
    }

    /** Returns the next size of the new ReplicaSet. */
    int grown(Part current, List<Part> old) {
        if (current.size() >= replicas) {
            return replicas;
        }
        int room = replicas + surge - current.size() - size(old);
        return room <= 0 ? current.size() : Math.min(replicas, current.size() + room);
    }

    /**
     * Returns the new sizes of the old ReplicaSets that scale down: first by their unavailable pods, then by as many
     * available pods as can be spared.
     *
     * @param old oldest first
     */
    Map<String, Integer> shrunk(Part current, List<Part> old) {
        Map<String, Integer> sizes = new LinkedHashMap<>();
        int spare = current.size() + size(old) - fewestAvailable() - (current.size() - current.available());
        if (spare <= 0) {
            return sizes;
        }
        List<Part> left = new ArrayList<>();
        for (Part part : old) {
            int less = Math.min(spare, Math.max(0, part.size() - part.available()));
            spare -= less;
            left.add(note(sizes, part, less));
        }
        int available =
                current.available() + old.stream().mapToInt(Part::available).sum();
        int tooMany = available - fewestAvailable();
        for (Part part : left) {
            int less = Math.min(Math.max(0, tooMany), part.size());
            tooMany -= less;
            note(sizes, part, less);
        }
        return sizes;
    }

    private static Part note(Map<String, Integer> sizes, Part part, int less) {
        if (less == 0) {
            return part;
        }
        sizes.put(part.name(), part.size() - less);
        return new Part(part.name(), part.size() - less, part.available(), part.most());
    }

    /**
     * Returns the sizes of all ReplicaSets after proportional scaling, for a Deployment that was scaled during a
     * rollout.
     *
     * @param active the ReplicaSets that have pods, oldest first
     * @param present the Deployment's current number of pods
     */
    Map<String, Integer> spread(List<Part> active, int present) {
        int change = most() - size(active);
        List<Part> largestFirst = new ArrayList<>(change > 0 ? active.reversed() : active);
        largestFirst.sort(Comparator.comparingInt(Part::size).reversed());
        Map<String, Integer> sizes = new LinkedHashMap<>();
        int left = change;
        for (Part part : largestFirst) {
            int share = change == 0 ? 0 : share(part, present);
            int more = change > 0 ? Math.min(share, left) : Math.max(share, left);
            left -= more;
            sizes.put(part.name(), part.size() + more);
        }
        int rest = left;
        largestFirst.stream()
                .findFirst()
                .ifPresent(largest -> sizes.merge(largest.name(), rest, (size, more) -> Math.max(0, size + more)));
        return sizes;
    }

    private int share(Part part, int present) {
        if (replicas == 0) {
            return -part.size();
        }
        int before = part.most() > 0 ? part.most() : present;
        return before == 0 ? 0 : (int) Math.round((double) part.size() * (replicas + surge) / before) - part.size();
    }

    private static int size(List<Part> parts) {
        return parts.stream().mapToInt(Part::size).sum();
    }
}
