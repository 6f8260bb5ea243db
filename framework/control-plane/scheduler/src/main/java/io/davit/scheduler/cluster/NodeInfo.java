package io.davit.scheduler.cluster;

import io.davit.scheduler.predicates.PodRequests;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Taint;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A node with its assigned and nominated pods, like kube-scheduler's {@code NodeInfo}. */
public final class NodeInfo {

    private final Node node;
    private final Map<String, String> labels;
    private final List<Taint> taints;
    private final ResourceAmounts allocatable;
    private final boolean unschedulable;
    private final Map<String, Long> imageSizes;
    private final NodeInfo original;
    private final Map<String, PodInfo> pods = new LinkedHashMap<>();
    private final Map<String, PodInfo> nominatedPods;
    private final ResourceAmounts requested;
    private final ResourceAmounts nonZeroRequested;

    // A decision reads these from hundreds of nodes, where each map lookup would be a CPU cache miss.
    private long remainingPodCapacity;
    private boolean mayHaveNominatedPods;

    public NodeInfo(Node node, Collection<PodInfo> pods) {
        this.node = node;
        this.labels = Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.of());
        this.taints =
                node.getSpec() == null ? List.of() : List.copyOf(node.getSpec().getTaints());
        this.allocatable = new ResourceAmounts()
                .add(PodRequests.toAmounts(
                        node.getStatus() == null ? null : node.getStatus().getAllocatable()));
        this.unschedulable =
                node.getSpec() != null && Boolean.TRUE.equals(node.getSpec().getUnschedulable());
        this.imageSizes = readImageSizes(node);
        this.original = this;
        this.nominatedPods = new LinkedHashMap<>();
        this.requested = new ResourceAmounts();
        this.nonZeroRequested = new ResourceAmounts();
        this.remainingPodCapacity = allocatable.get(ResourceAmounts.PODS_RESOURCE);
        pods.forEach(this::addPod);
    }

    private NodeInfo(NodeInfo other) {
        this.node = other.node;
        this.labels = other.labels;
        this.taints = other.taints;
        this.allocatable = other.allocatable;
        this.unschedulable = other.unschedulable;
        this.imageSizes = other.imageSizes;
        this.original = other.original;
        this.nominatedPods = other.nominatedPods;
        this.pods.putAll(other.pods);
        this.remainingPodCapacity = other.remainingPodCapacity;
        this.requested = other.requested.copy();
        this.nonZeroRequested = other.nonZeroRequested.copy();
    }

    private static Map<String, Long> readImageSizes(Node node) {
        Map<String, Long> images = new HashMap<>();
        if (node.getStatus() != null) {
            node.getStatus()
                    .getImages()
                    .forEach(image -> image.getNames()
                            .forEach(name -> images.put(name, Objects.requireNonNullElse(image.getSizeBytes(), 0L))));
        }
        return Map.copyOf(images);
    }

    /** Returns a copy on which pods can be added or removed for a simulation. */
    public NodeInfo copy() {
        return new NodeInfo(this);
    }

    /** Returns the original node of a copy. */
    public NodeInfo original() {
        return original;
    }

    public Node node() {
        return node;
    }

    public String name() {
        return node.getMetadata().getName();
    }

    public Map<String, String> labels() {
        return labels;
    }

    /** Returns the value of a label, or null if the node does not have it. */
    @Nullable
    public String label(String key) {
        return labels.get(key);
    }

    public List<Taint> taints() {
        return taints;
    }

    public boolean isUnschedulable() {
        return unschedulable;
    }

    public Collection<PodInfo> pods() {
        return pods.values();
    }

    /** Returns whether the node has reached its pod limit. */
    public boolean isAtPodLimit() {
        return remainingPodCapacity <= 0;
    }

    /** Returns the sizes of the node's images, by image name. */
    public Map<String, Long> imageSizes() {
        return imageSizes;
    }

    public long allocatable(String resource) {
        return allocatable.get(resource);
    }

    public long requested(String resource) {
        return requested.get(resource);
    }

    /** Returns the unrequested amount of a resource. */
    public long freeAmount(String resource) {
        return allocatable(resource) - requested(resource);
    }

    /** Returns the requested amount for scoring, where containers without requests count with a default. */
    public long nonZeroRequested(String resource) {
        return nonZeroRequested.get(resource);
    }

    public void addPod(PodInfo pod) {
        removePod(pod.uid());
        pods.put(pod.uid(), pod);
        remainingPodCapacity--;
        requested.add(pod.requests());
        nonZeroRequested.add(pod.nonZeroRequests());
    }

    public void removePod(String uid) {
        PodInfo removed = pods.remove(uid);
        if (removed != null) {
            remainingPodCapacity++;
            requested.subtract(removed.requests());
            nonZeroRequested.subtract(removed.nonZeroRequests());
        }
    }

    /** Nominates a pod to this node. It may still be scheduled elsewhere. */
    public void addNominatedPod(PodInfo pod) {
        nominatedPods.put(pod.uid(), pod);
        original.mayHaveNominatedPods = true;
    }

    void removeNomination(String uid) {
        nominatedPods.remove(uid);
    }

    public Collection<PodInfo> nominatedPods() {
        return nominatedPods.values();
    }

    /** Returns the other nominated pods of equal or higher priority. */
    public List<PodInfo> competingNominatedPods(PodInfo pod) {
        return !original.mayHaveNominatedPods || nominatedPods.isEmpty()
                ? List.of()
                : nominatedPods.values().stream()
                        .filter(other -> other.priority() >= pod.priority()
                                && !other.uid().equals(pod.uid())
                                && !pods.containsKey(other.uid()))
                        .toList();
    }
}
