package io.davit.locations.command;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SeccompProfileBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the helper pods for commands that need a dedicated pod. */
public final class HelperPodSpecs {

    /** The path at which a helper pod mounts the volume. */
    public static final String MOUNT_PATH = "/data";

    /** The name of a helper pod's own container. Admission may add others, also in front of it. */
    static final String CONTAINER_NAME = "commands";

    /** The path of an emptyDir volume for restic's cache and for the packs that it has yet to upload. */
    static final String SCRATCH_PATH = "/scratch";

    private static final String DATA_VOLUME_NAME = "data";
    private static final String SCRATCH_VOLUME_NAME = "scratch";

    /** The maximum lifetime of a helper pod, so that it terminates even if the operator that started it is gone. */
    private static final Duration ACTIVE_DEADLINE = Duration.ofDays(1);

    /**
     * The capabilities that root needs to restore owners, modes, devices and file capabilities. The baseline Pod
     * Security Standard allows all of them.
     */
    private static final List<String> WRITE_CAPABILITIES =
            List.of("CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "MKNOD", "SETFCAP");

    private static final List<String> READ_CAPABILITIES = List.of("DAC_OVERRIDE");

    private HelperPodSpecs() {}

    /** Returns a pod with this image and environment that idles until commands are run in it. */
    public static Pod buildIdlePod(String namespace, String image, List<EnvVar> environment) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withGenerateName("davit-backup-")
                .addToLabels(ExecPods.HELPER_LABEL, "true")
                .addToAnnotations(ExecPods.DEFAULT_CONTAINER_ANNOTATION, CONTAINER_NAME)
                .endMetadata()
                .withNewSpec()
                .addToNodeSelector("kubernetes.io/os", "linux")
                .withRestartPolicy("Never")
                .withActiveDeadlineSeconds(ACTIVE_DEADLINE.toSeconds())
                .withTerminationGracePeriodSeconds(0L)
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .addNewContainer()
                .withName(CONTAINER_NAME)
                .withImage(image)
                .withCommand("sleep", Long.toString(ACTIVE_DEADLINE.toSeconds()))
                .withEnv(environment)
                .endContainer()
                .endSpec()
                .build();
    }

    /**
     * Returns a pod that mounts a PVC as root.
     *
     * @param workload the pod that has the volume mounted, if any
     */
    public static Pod buildVolumePod(
            String namespace, String image, String pvcName, boolean readOnly, @Nullable Pod workload) {
        Pod pod = new PodBuilder(buildIdlePod(namespace, image, List.of()))

                // A data mover has its own TLS connection, so it need not wait for a service mesh.
                .editMetadata()
                .addToLabels("sidecar.istio.io/inject", "false")
                .addToAnnotations("linkerd.io/inject", "disabled")
                .endMetadata()
                .editSpec()
                .addNewVolume()
                .withName(DATA_VOLUME_NAME)
                .withNewPersistentVolumeClaim(pvcName, readOnly)
                .endVolume()
                .editFirstContainer()
                .withSecurityContext(hardenedSecurityContext()
                        .withRunAsUser(0L)
                        .withRunAsNonRoot(false)
                        .withReadOnlyRootFilesystem(true)
                        .editCapabilities()
                        .withAdd(readOnly ? READ_CAPABILITIES : WRITE_CAPABILITIES)
                        .endCapabilities()
                        .build())
                .addNewVolumeMount()
                .withName(DATA_VOLUME_NAME)
                .withMountPath(MOUNT_PATH)
                .withReadOnly(readOnly)
                .endVolumeMount()
                .endContainer()
                .endSpec()
                .build();
        if (workload != null) {
            colocateWith(pod, workload);
        }
        return pod;
    }

    /**
     * Uses the workload's node and SELinux settings. Many volumes attach to only one node, and a different label would
     * lock the workload out of its files. The kubelet does not mount a volume for pods with different change policies.
     */
    private static void colocateWith(Pod pod, Pod workload) {
        pod.getSpec().setNodeName(workload.getSpec().getNodeName());
        PodPlacement.copyTolerations(pod.getSpec(), workload.getSpec());
        pod.getSpec().setImagePullSecrets(workload.getSpec().getImagePullSecrets());
        workload.getSpec().getContainers().stream()
                .map(Container::getSecurityContext)
                .filter(Objects::nonNull)
                .map(SecurityContext::getSeLinuxOptions)
                .filter(Objects::nonNull)
                .findFirst()
                .or(() -> Optional.ofNullable(workload.getSpec().getSecurityContext())
                        .map(PodSecurityContext::getSeLinuxOptions))
                .ifPresent(pod.getSpec().getContainers().getFirst().getSecurityContext()::setSeLinuxOptions);
        seLinuxChangePolicy(workload)
                .ifPresent(policy -> pod.setSpec(pod.getSpec()
                        .edit()
                        .editOrNewSecurityContext()
                        .withSeLinuxChangePolicy(policy)
                        .endSecurityContext()
                        .build()));
    }

    private static Optional<String> seLinuxChangePolicy(Pod pod) {
        return Optional.ofNullable(pod.getSpec().getSecurityContext()).map(PodSecurityContext::getSeLinuxChangePolicy);
    }

    static void addScratchVolume(Pod pod) {
        pod.setSpec(pod.getSpec()
                .edit()
                .addNewVolume()
                .withName(SCRATCH_VOLUME_NAME)
                .withNewEmptyDir()
                .endEmptyDir()
                .endVolume()
                .editFirstContainer()
                .addNewVolumeMount()
                .withName(SCRATCH_VOLUME_NAME)
                .withMountPath(SCRATCH_PATH)
                .endVolumeMount()
                .endContainer()
                .build());
    }

    /** Returns a copy that meets the restricted Pod Security Standard. */
    public static Pod withRestrictedSecurityContext(Pod original, PodUser user) {
        Pod pod = new PodBuilder(original).build();
        Container container = pod.getSpec().getContainers().getFirst();
        SecurityContext before = Objects.requireNonNullElseGet(container.getSecurityContext(), SecurityContext::new);
        container.setSecurityContext(hardenedSecurityContext()
                .withRunAsUser(user.uid())
                .withRunAsGroup(user.gid())
                .withRunAsNonRoot(true)
                .withReadOnlyRootFilesystem(before.getReadOnlyRootFilesystem())
                .withSeLinuxOptions(before.getSeLinuxOptions())
                .build());
        PodSecurityContext podSecurityContext = new PodSecurityContext();
        seLinuxChangePolicy(original).ifPresent(podSecurityContext::setSeLinuxChangePolicy);
        List<Long> groups = new ArrayList<>(Objects.requireNonNullElse(user.supplementalGroups(), List.of()));
        if (user.fsGroup() != null) {
            groups.add(user.fsGroup());
            // The kubelet changes file ownership for an fsGroup, which a backup must not cause.
            if (container.getVolumeMounts().stream()
                    .anyMatch(mount ->
                            mount.getName().equals(DATA_VOLUME_NAME) && !Boolean.TRUE.equals(mount.getReadOnly()))) {
                podSecurityContext.setFsGroup(user.fsGroup());
            }
        }
        podSecurityContext.setSupplementalGroups(groups);
        pod.getSpec().setSecurityContext(podSecurityContext);
        return pod;
    }

    /** Returns a restricted copy that leaves its user, groups and SELinux label to admission, as OpenShift requires. */
    static Pod withAdmissionAssignedUser(Pod original) {
        Pod pod = withRestrictedSecurityContext(original, PodUser.NOBODY);
        SecurityContext context = pod.getSpec().getContainers().getFirst().getSecurityContext();
        context.setRunAsUser(null);
        context.setRunAsGroup(null);
        context.setSeLinuxOptions(null);
        return pod;
    }

    private static SecurityContextBuilder hardenedSecurityContext() {
        return new SecurityContextBuilder()
                .withAllowPrivilegeEscalation(false)
                .withSeccompProfile(
                        new SeccompProfileBuilder().withType("RuntimeDefault").build())
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities();
    }
}
