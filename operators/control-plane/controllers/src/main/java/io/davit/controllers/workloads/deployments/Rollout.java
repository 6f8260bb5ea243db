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
 * The arithmetic of a rollout: how large each ReplicaSet becomes next.
 *
 * @param replicas how many pods there shall be
 * @param surge how many more there may be meanwhile
 * @param unavailable how many of them may be missing meanwhile
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment">Rolling update</a>
 */
record Rollout(int replicas, int surge, int unavailable) {

    /**
     * A ReplicaSet in numbers.
     *
     * @param most how many pods the Deployment could have when this size was chosen; 0 if that is unknown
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

    /** The most pods that there may be at once. */
    int most() {
        return replicas == 0 ? 0 : replicas + surge;
    }

    int fewestAvailable() {
        return replicas - unavailable;
    }

    /** The size of the new set beside the others. */
    int grown(Part current, List<Part> old) {
        if (current.size() >= replicas) {
            return replicas;
        }
        int room = replicas + surge - current.size() - size(old);
        return room <= 0 ? current.size() : Math.min(replicas, current.size() + room);
    }

    /**
     * The sizes of old sets that shrink: first by pods that are missing anyway, then by as many as there are available ones to spare.
     *
     * @param old the oldest first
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
     * The sizes of all sets after the Deployment was scaled in the middle of a rollout: each keeps its share.
     *
     * @param active those that have pods, the oldest first
     * @param present how many pods the Deployment has now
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
