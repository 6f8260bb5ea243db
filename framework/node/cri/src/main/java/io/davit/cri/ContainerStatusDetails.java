package io.davit.cri;

import io.davit.kubelet.access.PodContainers;
import io.davit.model.image.ImageReference;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountStatus;
import io.fabric8.kubernetes.api.model.VolumeMountStatusBuilder;
import java.util.stream.Stream;

/** The fields of a container status that only real containers have: their mounts and the full name of their image. */
final class ContainerStatusDetails {

    private ContainerStatusDetails() {}

    /** Returns a copy of the status with these fields. */
    static PodStatus addTo(PodStatus status, Pod pod) {
        PodStatus copy = new PodStatusBuilder(status).build();
        Stream.concat(copy.getInitContainerStatuses().stream(), copy.getContainerStatuses().stream())
                .forEach(each -> {
                    Container container =
                            PodContainers.find(pod, each.getName()).orElseThrow();
                    each.setVolumeMounts(container.getVolumeMounts().stream()
                            .map(ContainerStatusDetails::toVolumeMountStatus)
                            .toList());
                    if (each.getContainerID() != null) {
                        each.setImage(ImageReference.of(each.getImage()).toString());
                    }
                });
        return copy;
    }

    private static VolumeMountStatus toVolumeMountStatus(VolumeMount mount) {
        VolumeMountStatusBuilder status =
                new VolumeMountStatusBuilder().withName(mount.getName()).withMountPath(mount.getMountPath());
        if (Boolean.TRUE.equals(mount.getReadOnly())) {
            status.withReadOnly(true).withRecursiveReadOnly("Disabled");
        }
        return status.build();
    }
}
