package io.davit.scheduler.cluster;

import io.davit.operator.runtime.match.HostPort;
import io.davit.operator.runtime.match.Requests;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A pod with what it needs of a node, computed once.
 *
 * @param requests what it asks for
 * @param weights the same for scores, where a container that names nothing still counts
 * @param terms which pods it wants near, and which not
 * @param controller the uid of the object that keeps this pod and others like it; empty for a pod on its own
 */
public record PodDemand(
        Pod pod,
        Map<String, Long> requests,
        Map<String, Long> weights,
        List<HostPort> ports,
        PodTerms terms,
        List<ClaimUse> claims,
        String controller) {

    /** The condition of a pod that somebody takes away, and its reason where that is the scheduler. */
    public static final String DISRUPTED = "DisruptionTarget";

    public static final String PREEMPTED = "PreemptionByScheduler";

    private static final Map<String, Long> UNNAMED = Map.of(Requests.CPU, 100L, Requests.MEMORY, 200L << 20);

    public static PodDemand of(Pod pod) {
        PodSpec spec = pod.getSpec();
        return new PodDemand(
                pod,
                new LinkedHashMap<>(Requests.of(spec, Map.of())),
                new LinkedHashMap<>(Requests.of(spec, UNNAMED)),
                HostPort.of(spec),
                PodTerms.of(spec),
                ClaimUse.of(pod),
                controller(pod));
    }

    public String uid() {
        return pod.getMetadata().getUid();
    }

    public String name() {
        return pod.getMetadata().getName();
    }

    public String namespace() {
        return pod.getMetadata().getNamespace();
    }

    public Map<String, String> labels() {
        return Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.of());
    }

    private static String controller(Pod pod) {
        return pod.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .map(OwnerReference::getUid)
                .findFirst()
                .orElse("");
    }

    public boolean isLeaving() {
        return pod.getMetadata().getDeletionTimestamp() != null;
    }

    public int priority() {
        return Objects.requireNonNullElse(pod.getSpec().getPriority(), 0);
    }

    /** When it began to run; one that does not run yet comes last. */
    public String started() {
        String time = pod.getStatus() == null ? null : pod.getStatus().getStartTime();
        return Objects.requireNonNullElse(time, "~");
    }

    /** The node that room was made on for this pod; empty without one. */
    public String nominatedNode() {
        return nominatedNode(pod);
    }

    public static String nominatedNode(Pod pod) {
        String node = pod.getStatus() == null ? null : pod.getStatus().getNominatedNodeName();
        return Objects.requireNonNullElse(node, "");
    }

    /** Whether it is stopping because a more important pod needs its room. */
    public boolean isPreempted() {
        return isLeaving()
                && pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(each -> DISRUPTED.equals(each.getType())
                                && PREEMPTED.equals(each.getReason())
                                && "True".equals(each.getStatus()));
    }
}
