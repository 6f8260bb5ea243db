package io.davit.kubelet.server;

import io.davit.kubelet.access.ContainerInstance;
import io.davit.kubelet.access.PodContainers;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the requested container instance, or fails with kubelet's message. */
final class ContainerLookup {

    private ContainerLookup() {}

    /** Returns the instance whose log to show: the current or last one, or the previous one if requested. */
    static ContainerInstance resolveInstanceForLogs(Pod pod, String name, boolean previous) {
        String description = "container \"%s\" in pod \"%s\""
                .formatted(name, pod.getMetadata().getName());
        Container container = PodContainers.find(pod, name)
                .orElseThrow(() -> HttpStatusException.notFound("container \"%s\" not found in pod \"%s\""
                        .formatted(name, pod.getMetadata().getName())));
        ContainerStatus status = PodContainers.findStatus(pod, name)
                .orElseThrow(() -> HttpStatusException.badRequest(description + " is not available"));
        ContainerState state = Objects.requireNonNullElseGet(status.getState(), ContainerState::new);
        Optional<ContainerStateTerminated> last =
                Optional.ofNullable(status.getLastState()).map(ContainerState::getTerminated);
        if (previous) {
            return last.map(terminated -> terminatedInstance(pod, container, terminated))
                    .orElseThrow(
                            () -> HttpStatusException.badRequest("previous terminated " + description + " not found"));
        }
        if (state.getRunning() != null) {
            return runningInstance(pod, container, status);
        }
        return Stream.concat(Stream.ofNullable(state.getTerminated()), last.stream())
                .findFirst()
                .map(terminated -> terminatedInstance(pod, container, terminated))
                .orElseThrow(() -> HttpStatusException.badRequest(
                        description + " is waiting to start" + waitingReasonSuffix(state.getWaiting())));
    }

    private static String waitingReasonSuffix(@Nullable ContainerStateWaiting waiting) {
        String reason = waiting == null ? "" : Objects.requireNonNullElse(waiting.getReason(), "");
        return switch (reason) {
            case "" -> " - no logs yet";
            case "ErrImagePull" -> ": image can't be pulled";
            case "ImagePullBackOff" -> ": trying and failing to pull image";
            default -> ": " + reason;
        };
    }

    /** Returns the running instance of the container. */
    static ContainerInstance requireRunningInstance(Pod pod, String name) {
        Container container = PodContainers.find(pod, name).orElseThrow(() -> notRunningException(name));
        return PodContainers.findStatus(pod, name)
                .filter(status -> status.getState() != null && status.getState().getRunning() != null)
                .map(status -> runningInstance(pod, container, status))
                .orElseThrow(() -> notRunningException(name));
    }

    private static HttpStatusException notRunningException(String name) {
        return HttpStatusException.internal("container not found (\"" + name + "\")");
    }

    /** Finds the same instance in the pod's current status; empty if the status no longer lists it. */
    static Optional<ContainerInstance> findCurrentInstance(Pod pod, ContainerInstance instance) {
        return PodContainers.findStatus(pod, instance.container().getName()).flatMap(status -> {
            if (status.getState().getRunning() != null && instance.id().equals(status.getContainerID())) {
                return Optional.of(runningInstance(pod, instance.container(), status));
            }
            return Stream.of(status.getState(), status.getLastState())
                    .filter(Objects::nonNull)
                    .map(ContainerState::getTerminated)
                    .filter(terminated -> terminated != null && instance.id().equals(terminated.getContainerID()))
                    .findFirst()
                    .map(terminated -> terminatedInstance(pod, instance.container(), terminated));
        });
    }

    private static ContainerInstance runningInstance(Pod pod, Container container, ContainerStatus status) {
        return new ContainerInstance(
                pod,
                container,
                status.getContainerID(),
                Instant.parse(status.getState().getRunning().getStartedAt()),
                Optional.empty());
    }

    private static ContainerInstance terminatedInstance(
            Pod pod, Container container, ContainerStateTerminated terminated) {
        if (terminated.getStartedAt() == null) {
            throw HttpStatusException.badRequest("container \"%s\" in pod \"%s\" is terminated"
                    .formatted(container.getName(), pod.getMetadata().getName()));
        }
        return new ContainerInstance(
                pod,
                container,
                Objects.requireNonNullElse(terminated.getContainerID(), ""),
                Instant.parse(terminated.getStartedAt()),
                Optional.of(Instant.parse(terminated.getFinishedAt())));
    }
}
