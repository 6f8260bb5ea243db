package io.davit.cri.pods;

import io.davit.cri.api.CriException;
import io.davit.cri.linux.NodeException;
import io.davit.kubelet.access.PodContainers;
import io.davit.kubelet.admission.AllocatedResources;
import io.davit.kubelet.admission.Rejection;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerResizePolicy;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies a pod's resources to its running containers. The container statuses record what has been applied, so a resize
 * continues after a restart of the agent.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/">Resize container resources</a>
 */
public final class PodResizer {

    private static final String RESIZE_PENDING_CONDITION = "PodResizePending";
    private static final String RESIZE_IN_PROGRESS_CONDITION = "PodResizeInProgress";

    private final NodeContext nodeContext;
    private final CriRuntime runtime;

    public PodResizer(NodeContext nodeContext, CriRuntime runtime) {
        this.nodeContext = nodeContext;
        this.runtime = runtime;
    }

    /** Returns whether a resize must be retried. */
    public static boolean needsRetry(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .map(PodCondition::getType)
                .anyMatch(Set.of(RESIZE_PENDING_CONDITION, RESIZE_IN_PROGRESS_CONDITION)::contains);
    }

    /**
     * Resizes the containers, and records the result in the pod's next status.
     *
     * @param pod the pod with the resources that the node has granted
     * @param pending why the node has not granted the resources that were last requested
     */
    public void resize(Pod pod, PodStatus next, Optional<Rejection> pending) {
        PodConditionBuilder inProgress = null;
        for (ContainerStatus status : Stream.concat(
                        next.getInitContainerStatuses().stream(), next.getContainerStatuses().stream())
                .toList()) {
            Container container = PodContainers.find(pod, status.getName()).orElseThrow();
            ResourceRequirements desired = AllocatedResources.desiredResources(container);
            if (status.getContainerID() == null || desired.equals(status.getResources())) {
                continue;
            }
            status.setAllocatedResources(desired.getRequests());
            try {
                if (status.getState().getRunning() == null || tryApplyResources(pod, container, status)) {
                    status.setResources(desired);
                } else if (inProgress == null) {
                    inProgress = new PodConditionBuilder();
                }
            } catch (CriException | NodeException e) {
                inProgress = new PodConditionBuilder().withReason("Error").withMessage(e.getMessage());
            }
        }
        setCondition(pod, next, RESIZE_IN_PROGRESS_CONDITION, Optional.ofNullable(inProgress));
        setCondition(
                pod,
                next,
                RESIZE_PENDING_CONDITION,
                pending.map(reason ->
                        new PodConditionBuilder().withReason(reason.reason()).withMessage(reason.message())));
    }

    /** Returns whether the running container has its resources now. */
    private boolean tryApplyResources(Pod pod, Container container, ContainerStatus status) {
        if (Objects.equals(pod.getMetadata().getGeneration(), 1L)) {
            return true; // it was created from this spec
        }
        boolean sameInstance = PodContainers.findStatus(pod, container.getName())
                .filter(before -> status.getContainerID().equals(before.getContainerID()))
                .isPresent();
        if (sameInstance && status.getResources() != null && needsRestart(container, status.getResources())) {
            runtime.restart(pod, container, "Container %s resize requires restart".formatted(container.getName()));
            return false;
        }
        String id = CriRuntime.stripRuntimePrefix(status.getContainerID());
        var resources = new CriConfigFactory(pod, nodeContext).buildLinuxResources(container);
        long limit = resources.getMemoryLimitInBytes();
        // With cgroup v2, the kernel would kill the container instead of rejecting the limit.
        if (limit > 0
                && nodeContext.cri().listContainerStats().stream()
                        .anyMatch(each -> each.id().equals(id) && each.workingSetBytes() > limit)) {
            throw new NodeException("cannot decrease memory limits: container \"%s\" uses more than %d bytes"
                    .formatted(container.getName(), limit));
        }
        nodeContext.cri().updateResources(id, resources);
        return true;
    }

    private static boolean needsRestart(Container container, ResourceRequirements applied) {
        ResourceRequirements desired = AllocatedResources.desiredResources(container);
        return container.getResizePolicy().stream()
                .filter(policy -> "RestartContainer".equals(policy.getRestartPolicy()))
                .map(ContainerResizePolicy::getResourceName)
                .anyMatch(name -> !Objects.equals(
                                desired.getLimits().get(name),
                                applied.getLimits().get(name))
                        || !Objects.equals(
                                desired.getRequests().get(name),
                                applied.getRequests().get(name)));
    }

    private void setCondition(Pod pod, PodStatus status, String type, Optional<PodConditionBuilder> condition) {
        String since = status.getConditions().stream()
                .filter(each -> each.getType().equals(type))
                .findFirst()
                .map(PodCondition::getLastTransitionTime)
                .orElseGet(() -> nodeContext
                        .cluster()
                        .now()
                        .truncatedTo(ChronoUnit.SECONDS)
                        .toString());
        status.getConditions().removeIf(each -> each.getType().equals(type));
        condition.ifPresent(builder -> status.getConditions()
                .addFirst(builder.withType(type)
                        .withStatus("True")
                        .withLastTransitionTime(since)
                        .withObservedGeneration(pod.getMetadata().getGeneration())
                        .build()));
    }
}
