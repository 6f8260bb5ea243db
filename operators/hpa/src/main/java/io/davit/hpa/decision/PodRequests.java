package io.davit.hpa.decision;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Calculates the resource requests of pods, in milli-units. A pod's status has those that it really has, which differ from
 * its spec while a resize is pending or infeasible.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/">Resize CPU and
 *     memory resources</a>
 */
final class PodRequests {

    private PodRequests() {}

    /** @param container null for the whole pod */
    static Map<String, Long> calculate(Collection<Pod> pods, String resource, @Nullable String container)
            throws Metrics.MissingException {
        Map<String, Long> requests = new HashMap<>();
        for (Pod pod : pods) {
            requests.put(pod.getMetadata().getName(), calculate(pod, resource, container));
        }
        return requests;
    }

    private static long calculate(Pod pod, String resource, @Nullable String container)
            throws Metrics.MissingException {
        PodStatus status = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
        Optional<Quantity> ofPod = findRequest(pod.getSpec().getResources(), resource);
        if (container == null && ofPod.isPresent()) {
            return Sample.toMilli(findRequest(status.getResources(), resource).orElse(ofPod.get()));
        }
        long sum = 0;
        for (Container each : longRunningContainers(pod).toList()) {
            if (container == null || container.equals(each.getName())) {
                sum += Sample.toMilli(findRequest(actualResources(each, status), resource)
                        .orElseThrow(
                                () -> new Metrics.MissingException("missing request for %s in container %s of Pod %s"
                                        .formatted(
                                                resource,
                                                each.getName(),
                                                pod.getMetadata().getName()))));
            }
        }
        return sum;
    }

    /** Falls back to the spec for a container that has not started, and for a kubelet that reports no requests. */
    private static @Nullable ResourceRequirements actualResources(Container container, PodStatus status) {
        return Stream.concat(status.getContainerStatuses().stream(), status.getInitContainerStatuses().stream())
                .filter(each -> container.getName().equals(each.getName()))
                .map(ContainerStatus::getResources)
                .filter(each -> each != null
                        && each.getRequests() != null
                        && !each.getRequests().isEmpty())
                .findFirst()
                .orElse(container.getResources());
    }

    /** Returns the containers that run for the pod's lifetime, including sidecars. */
    private static Stream<Container> longRunningContainers(Pod pod) {
        List<Container> initContainers = pod.getSpec().getInitContainers();
        return Stream.concat(
                pod.getSpec().getContainers().stream(),
                initContainers.stream().filter(each -> "Always".equals(each.getRestartPolicy())));
    }

    private static Optional<Quantity> findRequest(@Nullable ResourceRequirements resources, String resource) {
        return resources == null || resources.getRequests() == null
                ? Optional.empty()
                : Optional.ofNullable(resources.getRequests().get(resource));
    }
}
