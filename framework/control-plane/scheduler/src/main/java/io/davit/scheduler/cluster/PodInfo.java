package io.davit.scheduler.cluster;

import io.davit.scheduler.predicates.HostPort;
import io.davit.scheduler.predicates.PodRequests;
import io.davit.scheduler.predicates.PvcReference;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A pod with its precomputed scheduling requirements, like kube-scheduler's {@code PodInfo}.
 *
 * @param requests its resource requests
 * @param nonZeroRequests its requests for scoring, with defaults for containers that have none
 * @param affinityTerms its pod affinity and anti-affinity terms
 * @param controllerUid the UID of its controller; empty for a bare pod
 */
public record PodInfo(
        Pod pod,
        Map<String, Long> requests,
        Map<String, Long> nonZeroRequests,
        List<HostPort> hostPorts,
        AffinityTerms affinityTerms,
        List<PvcReference> pvcReferences,
        String controllerUid) {

    /** The condition type of a disrupted pod, and its reason for a preemption by the scheduler. */
    public static final String DISRUPTION_TARGET_CONDITION = "DisruptionTarget";

    public static final String PREEMPTION_BY_SCHEDULER_REASON = "PreemptionByScheduler";

    private static final Map<String, Long> DEFAULT_REQUESTS =
            Map.of(PodRequests.CPU_RESOURCE, 100L, PodRequests.MEMORY_RESOURCE, 200L << 20);

    public static PodInfo of(Pod pod) {
        PodSpec spec = pod.getSpec();
        return new PodInfo(
                pod,
                new LinkedHashMap<>(PodRequests.compute(spec, Map.of())),
                new LinkedHashMap<>(PodRequests.compute(spec, DEFAULT_REQUESTS)),
                HostPort.of(spec),
                AffinityTerms.of(spec),
                PvcReference.of(pod),
                controllerUidOf(pod));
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

    private static String controllerUidOf(Pod pod) {
        return pod.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .map(OwnerReference::getUid)
                .findFirst()
                .orElse("");
    }

    public boolean isTerminating() {
        return pod.getMetadata().getDeletionTimestamp() != null;
    }

    public int priority() {
        return Objects.requireNonNullElse(pod.getSpec().getPriority(), 0);
    }

    /** Returns the start time as a sort key. A pod that has not started sorts last. */
    public String startTime() {
        String time = pod.getStatus() == null ? null : pod.getStatus().getStartTime();
        return Objects.requireNonNullElse(time, "~");
    }

    /** Returns the nominated node, or an empty string. */
    public String nominatedNode() {
        return nominatedNode(pod);
    }

    public static String nominatedNode(Pod pod) {
        String node = pod.getStatus() == null ? null : pod.getStatus().getNominatedNodeName();
        return Objects.requireNonNullElse(node, "");
    }

    /** Returns whether the pod is terminating because it was preempted. */
    public boolean isPreempted() {
        return isTerminating()
                && pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(each -> DISRUPTION_TARGET_CONDITION.equals(each.getType())
                                && PREEMPTION_BY_SCHEDULER_REASON.equals(each.getReason())
                                && "True".equals(each.getStatus()));
    }
}
