package io.davit.locations.command;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerUser;
import io.fabric8.kubernetes.api.model.LinuxContainerUser;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContext;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The identity of a pod in a namespace that does not admit root. Backups store it as JSON. */
public record PodUser(
        long uid,
        long gid,
        @Nullable Long fsGroup,
        @Nullable List<Long> supplementalGroups) {

    public static final PodUser NOBODY = new PodUser(65_534, 65_534, null, null);

    /** Returns the user of the first container that mounts the PVC and is known not to run as root. */
    public static Optional<PodUser> of(Pod pod, String pvcName) {
        List<String> volumes = ExecPods.volumeNamesForPvc(pod, pvcName);
        return pod.getSpec().getContainers().stream()
                .filter(container ->
                        container.getVolumeMounts().stream().anyMatch(mount -> volumes.contains(mount.getName())))
                .flatMap(container -> of(pod, container).stream())
                .findFirst();
    }

    private static Optional<PodUser> of(Pod pod, Container container) {
        Optional<SecurityContext> containerContext = Optional.ofNullable(container.getSecurityContext());
        Optional<PodSecurityContext> podSecurityContext =
                Optional.ofNullable(pod.getSpec().getSecurityContext());
        // The status also reports a user that is set only by the image.
        Optional<LinuxContainerUser> reported = Optional.ofNullable(pod.getStatus()).stream()
                .flatMap(status -> status.getContainerStatuses().stream())
                .filter(status -> status.getName().equals(container.getName()))
                .findFirst()
                .map(ContainerStatus::getUser)
                .map(ContainerUser::getLinux);
        long gid = containerContext
                .map(SecurityContext::getRunAsGroup)
                .or(() -> podSecurityContext.map(PodSecurityContext::getRunAsGroup))
                .or(() -> reported.map(LinuxContainerUser::getGid))
                .orElse(0L);
        return containerContext
                .map(SecurityContext::getRunAsUser)
                .or(() -> podSecurityContext.map(PodSecurityContext::getRunAsUser))
                .or(() -> reported.map(LinuxContainerUser::getUid))
                .filter(uid -> uid != 0)
                .map(uid -> new PodUser(
                        uid,
                        gid,
                        podSecurityContext.map(PodSecurityContext::getFsGroup).orElse(null),
                        podSecurityContext
                                .map(PodSecurityContext::getSupplementalGroups)
                                .orElse(null)));
    }
}
