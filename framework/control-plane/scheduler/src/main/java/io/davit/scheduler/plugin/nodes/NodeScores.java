package io.davit.scheduler.plugin.nodes;

import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.configuration.ProfileSettings.ScoringStrategy;
import io.davit.scheduler.plugin.ScorePlugin;
import io.davit.scheduler.predicates.NodeMatcher;
import io.davit.scheduler.predicates.PodRequests;
import io.davit.scheduler.predicates.Taints;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.PreferredSchedulingTerm;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Score plugins that evaluate each node on its own. */
public final class NodeScores {

    private static final List<String> BALANCED_RESOURCES =
            List.of(PodRequests.CPU_RESOURCE, PodRequests.MEMORY_RESOURCE);

    /** The range of image sizes that affects the score; sizes outside it are clamped. */
    private static final long MIN_IMAGE_BYTES = 23L << 20;

    private static final long MAX_IMAGE_BYTES = 1000L << 20;

    private NodeScores() {}

    /** Prefers nodes with fewer untolerated {@code PreferNoSchedule} taints. */
    public static long[] scoreTaintToleration(PodInfo pod, List<NodeInfo> nodes, ClusterSnapshot cluster) {
        long[] counts = ScorePlugin.scoreEach(
                nodes,
                node -> node.taints().isEmpty()
                        ? 0
                        : node.taints().stream()
                                .filter(taint -> Taints.findUntolerated(
                                                List.of(taint),
                                                pod.pod().getSpec().getTolerations(),
                                                List.of(Taints.PREFER_NO_SCHEDULE))
                                        .isPresent())
                                .count());
        long max = max(counts);
        return Arrays.stream(counts)
                .map(count ->
                        max == 0 ? ScorePlugin.MAX_SCORE : ScorePlugin.MAX_SCORE - ScorePlugin.MAX_SCORE * count / max)
                .toArray();
    }

    /** Scores nodes by the weights of the matching preferred node affinity terms. */
    public static long[] scoreNodeAffinity(PodInfo pod, List<NodeInfo> nodes, ClusterSnapshot cluster) {
        List<PreferredSchedulingTerm> terms = Optional.ofNullable(
                        pod.pod().getSpec().getAffinity())
                .map(Affinity::getNodeAffinity)
                .map(affinity -> affinity.getPreferredDuringSchedulingIgnoredDuringExecution())
                .orElse(List.of());
        if (terms.isEmpty()) {
            return new long[nodes.size()];
        }
        long[] sums = ScorePlugin.scoreEach(
                nodes,
                node -> terms.stream()
                        .filter(term -> NodeMatcher.matches(term.getPreference(), node.node()))
                        .mapToLong(PreferredSchedulingTerm::getWeight)
                        .sum());
        long max = max(sums);
        return Arrays.stream(sums)
                .map(sum -> max == 0 ? 0 : ScorePlugin.MAX_SCORE * sum / max)
                .toArray();
    }

    /** Scores nodes by their free or their requested percentage, depending on the strategy. */
    public static long[] scoreResourcesFit(PodInfo pod, List<NodeInfo> nodes, ScoringStrategy strategy) {
        long[] sums = new long[nodes.size()];
        int[] weights = new int[nodes.size()];
        strategy.weights().forEach((resource, weight) -> {
            long requested = pod.nonZeroRequests().getOrDefault(resource, 0L);
            for (int i = 0; i < sums.length; i++) {
                NodeInfo node = nodes.get(i);
                long allocatable = node.allocatable(resource);
                if (allocatable > 0) {
                    long used = node.nonZeroRequested(resource) + requested;
                    long counted =
                            strategy.mostAllocated() ? Math.min(used, allocatable) : Math.max(allocatable - used, 0);
                    sums[i] += (long) ((double) counted * ScorePlugin.MAX_SCORE / allocatable) * weight;
                    weights[i] += weight;
                }
            }
        });
        Arrays.setAll(sums, i -> weights[i] == 0 ? 0 : sums[i] / weights[i]);
        return sums;
    }

    /** Prefers nodes that already have the pod's images, weighted by image size and by how many nodes have them. */
    public static long[] scoreImageLocality(PodInfo pod, List<NodeInfo> nodes, ClusterSnapshot cluster) {
        if (nodes.stream().allMatch(node -> node.imageSizes().isEmpty())) {
            return new long[nodes.size()];
        }
        List<String> images = Stream.concat(
                        pod.pod().getSpec().getInitContainers().stream(), pod.pod().getSpec().getContainers().stream())
                .map(container -> withDefaultTag(Objects.requireNonNullElse(container.getImage(), "")))
                .toList();
        Map<String, Double> shares = new HashMap<>();
        for (String image : images) {
            long nodesWithImage = cluster.nodes().stream()
                    .filter(node -> node.imageSizes().containsKey(image))
                    .count();
            shares.put(image, (double) nodesWithImage / cluster.nodes().size());
        }
        long max = MAX_IMAGE_BYTES * images.size();
        return ScorePlugin.scoreEach(nodes, node -> {
            long sum = 0;
            for (String image : images) {
                sum += (long) (node.imageSizes().getOrDefault(image, 0L) * shares.getOrDefault(image, 0.0));
            }
            return ScorePlugin.MAX_SCORE
                    * (Math.clamp(sum, MIN_IMAGE_BYTES, max) - MIN_IMAGE_BYTES)
                    / (max - MIN_IMAGE_BYTES);
        });
    }

    /** Adds the default tag, so that the name matches those that nodes report. */
    private static String withDefaultTag(String image) {
        return image.lastIndexOf(':') > image.lastIndexOf('/') ? image : image + ":latest";
    }

    /** Prefers nodes where the pod improves the balance between CPU and memory requests. */
    public static long[] scoreBalancedAllocation(PodInfo pod, List<NodeInfo> nodes, ClusterSnapshot cluster) {
        boolean hasRequests =
                BALANCED_RESOURCES.stream().anyMatch(resource -> pod.requests().getOrDefault(resource, 0L) > 0);
        if (!hasRequests) {
            return new long[nodes.size()];
        }
        return ScorePlugin.scoreEach(
                nodes,
                node -> ScorePlugin.MAX_SCORE / 2
                        + (ScorePlugin.MAX_SCORE / 2 + balanceScore(node, pod) - balanceScore(node, null)) / 2);
    }

    private static long balanceScore(NodeInfo node, @Nullable PodInfo incomingPod) {
        double cpu = requestedFraction(node, incomingPod, PodRequests.CPU_RESOURCE);
        double memory = requestedFraction(node, incomingPod, PodRequests.MEMORY_RESOURCE);
        return (long) ((1 - Math.abs(cpu - memory) / 2) * ScorePlugin.MAX_SCORE);
    }

    private static double requestedFraction(NodeInfo node, @Nullable PodInfo incomingPod, String resource) {
        long requested = node.requested(resource)
                + (incomingPod == null ? 0 : incomingPod.requests().getOrDefault(resource, 0L));
        long allocatable = node.allocatable(resource);
        return allocatable == 0 ? 1 : Math.min(1, (double) requested / allocatable);
    }

    private static long max(long[] values) {
        return Arrays.stream(values).max().orElse(0);
    }
}
