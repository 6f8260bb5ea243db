package io.davit.kubelet.admission;

import io.davit.kubelet.access.PodContainers;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The resources that a node has granted to a pod. They differ from the pod's spec while a resize is pending. */
public final class AllocatedResources {

    private AllocatedResources() {}

    /** Returns a container's requests and limits, in the form that its status reports. */
    public static ResourceRequirements desiredResources(Container container) {
        ResourceRequirements all = Objects.requireNonNullElseGet(container.getResources(), ResourceRequirements::new);
        return new ResourceRequirements(List.of(), all.getLimits(), all.getRequests());
    }

    private static boolean isResized(Pod pod) {
        return PodContainers.initAndAppContainers(pod)
                .anyMatch(container -> findStatusResources(pod, container)
                        .filter(resources -> !resources.equals(desiredResources(container)))
                        .isPresent());
    }

    /** Returns the pod with the resources of its status in its spec. */
    public static Pod applyTo(Pod pod) {
        if (!isResized(pod)) {
            return pod;
        }
        Pod allocated = new PodBuilder(pod).build();
        PodContainers.initAndAppContainers(allocated)
                .forEach(container -> findStatusResources(pod, container).ifPresent(container::setResources));
        return allocated;
    }

    private static Optional<ResourceRequirements> findStatusResources(Pod pod, Container container) {
        return PodContainers.findStatus(pod, container.getName()).map(ContainerStatus::getResources);
    }
}
