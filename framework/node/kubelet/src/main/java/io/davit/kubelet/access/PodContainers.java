package io.davit.kubelet.access;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists a pod's init, app and ephemeral containers. */
public final class PodContainers {

    private PodContainers() {}

    /** Returns the init and app containers. */
    public static Stream<Container> initAndAppContainers(Pod pod) {
        return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream());
    }

    /** Returns the sidecars and app containers. */
    public static Stream<Container> longRunningContainers(Pod pod) {
        return Stream.concat(
                pod.getSpec().getInitContainers().stream().filter(each -> "Always".equals(each.getRestartPolicy())),
                pod.getSpec().getContainers().stream());
    }

    public static Optional<Container> find(Pod pod, String name) {
        return Stream.of(
                        pod.getSpec().getContainers().stream(),
                        pod.getSpec().getInitContainers().stream(),
                        pod.getSpec().getEphemeralContainers().stream().map(PodContainers::toContainer))
                .flatMap(all -> all)
                .filter(each -> each.getName().equals(name))
                .findFirst();
    }

    public static Optional<ContainerStatus> findStatus(Pod pod, String name) {
        PodStatus status = pod.getStatus();
        return status == null
                ? Optional.empty()
                : Stream.of(
                                status.getContainerStatuses(),
                                status.getInitContainerStatuses(),
                                status.getEphemeralContainerStatuses())
                        .flatMap(all -> all.stream())
                        .filter(each -> each.getName().equals(name))
                        .findFirst();
    }

    /** Returns whether any init or app container of the pod has ever been started. */
    public static boolean hasStarted(Pod pod) {
        return initAndAppContainers(pod).anyMatch(container -> hasStarted(pod, container.getName()));
    }

    /** Returns whether the container has ever been started. */
    public static boolean hasStarted(Pod pod, String name) {
        return findStatus(pod, name)
                .filter(status -> status.getContainerID() != null || status.getRestartCount() > 0)
                .isPresent();
    }

    /** Converts an ephemeral container to a regular one with the fields that a node applies, except for its target. */
    public static Container toContainer(EphemeralContainer ephemeral) {
        return new ContainerBuilder()
                .withName(ephemeral.getName())
                .withImage(ephemeral.getImage())
                .withImagePullPolicy(ephemeral.getImagePullPolicy())
                .withCommand(ephemeral.getCommand())
                .withArgs(ephemeral.getArgs())
                .withWorkingDir(ephemeral.getWorkingDir())
                .withEnv(ephemeral.getEnv())
                .withEnvFrom(ephemeral.getEnvFrom())
                .withVolumeMounts(ephemeral.getVolumeMounts())
                .withTerminationMessagePath(ephemeral.getTerminationMessagePath())
                .withTerminationMessagePolicy(ephemeral.getTerminationMessagePolicy())
                .withSecurityContext(ephemeral.getSecurityContext())
                .withStdin(ephemeral.getStdin())
                .withStdinOnce(ephemeral.getStdinOnce())
                .withTty(ephemeral.getTty())
                .build();
    }
}
