package io.davit.scheduler.cluster;

import io.davit.operator.runtime.match.Requests;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Taint;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A node with the pods that are on it, and those that are expected there. */
public final class NodeState {

    private final Node node;
    private final Map<String, String> labels;
    private final List<Taint> taints;
    private final Amounts allocatable;
    private final boolean unschedulable;
    private final Map<String, Long> images;
    private final NodeState origin;
    private final Map<String, PodDemand> pods = new LinkedHashMap<>();
    private final Map<String, PodDemand> nominated;
    private final Amounts requested;
    private final Amounts weights;

    // A decision reads these from hundreds of nodes, where each look into a map would miss the processor's cache.
    private long podsLeft;
    private boolean everNominated;

    public NodeState(Node node, Collection<PodDemand> pods) {
        this.node = node;
        this.labels = Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.of());
        this.taints =
                node.getSpec() == null ? List.of() : List.copyOf(node.getSpec().getTaints());
        this.allocatable = new Amounts()
                .add(Requests.amounts(
                        node.getStatus() == null ? null : node.getStatus().getAllocatable()));
        this.unschedulable =
                node.getSpec() != null && Boolean.TRUE.equals(node.getSpec().getUnschedulable());
        this.images = images(node);
        this.origin = this;
        this.nominated = new LinkedHashMap<>();
        this.requested = new Amounts();
        this.weights = new Amounts();
        this.podsLeft = allocatable.of(Amounts.PODS);
        pods.forEach(this::add);
    }

    private NodeState(NodeState other) {
        this.node = other.node;
        this.labels = other.labels;
        this.taints = other.taints;
        this.allocatable = other.allocatable;
        this.unschedulable = other.unschedulable;
        this.images = other.images;
        this.origin = other.origin;
        this.nominated = other.nominated;
        this.pods.putAll(other.pods);
        this.podsLeft = other.podsLeft;
        this.requested = other.requested.copy();
        this.weights = other.weights.copy();
    }

    private static Map<String, Long> images(Node node) {
        Map<String, Long> images = new HashMap<>();
        if (node.getStatus() != null) {
            node.getStatus()
                    .getImages()
                    .forEach(image -> image.getNames()
                            .forEach(name -> images.put(name, Objects.requireNonNullElse(image.getSizeBytes(), 0L))));
        }
        return Map.copyOf(images);
    }

    /** The same node, to try out what would be with other pods. */
    public NodeState copy() {
        return new NodeState(this);
    }

    /** The node as it is, where this is a copy. */
    public NodeState origin() {
        return origin;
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

    /** The value of a label; null if the node has none. */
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

    public Collection<PodDemand> pods() {
        return pods.values();
    }

    /** Whether it has as many pods as it allows. */
    public boolean isFull() {
        return podsLeft <= 0;
    }

    /** The size of each image that is there, by its names. */
    public Map<String, Long> images() {
        return images;
    }

    public long allocatable(String resource) {
        return allocatable.of(resource);
    }

    public long requested(String resource) {
        return requested.of(resource);
    }

    /** What is left of a resource. */
    public long free(String resource) {
        return allocatable(resource) - requested(resource);
    }

    /** What is requested where each container counts for something. */
    public long weight(String resource) {
        return weights.of(resource);
    }

    public void add(PodDemand pod) {
        remove(pod.uid());
        pods.put(pod.uid(), pod);
        podsLeft--;
        requested.add(pod.requests());
        weights.add(pod.weights());
    }

    public void remove(String uid) {
        PodDemand gone = pods.remove(uid);
        if (gone != null) {
            podsLeft++;
            requested.subtract(gone.requests());
            weights.subtract(gone.weights());
        }
    }

    /** Room is being made here for a pod, which may still go elsewhere. */
    public void nominate(PodDemand pod) {
        nominated.put(pod.uid(), pod);
        origin.everNominated = true;
    }

    void forget(String uid) {
        nominated.remove(uid);
    }

    public Collection<PodDemand> nominated() {
        return nominated.values();
    }

    /** The others that room is made for, as far as they are no less important than this one. */
    public List<PodDemand> expected(PodDemand pod) {
        return !origin.everNominated || nominated.isEmpty()
                ? List.of()
                : nominated.values().stream()
                        .filter(other -> other.priority() >= pod.priority()
                                && !other.uid().equals(pod.uid())
                                && !pods.containsKey(other.uid()))
                        .toList();
    }
}
