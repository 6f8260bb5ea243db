package io.davit.backup;

import io.davit.backup.capture.VolumeLimits;
import io.davit.backup.content.DataPath;
import io.davit.crds.backup.Backup;
import io.davit.locations.command.ExecPods;
import io.davit.locations.health.SpecChanges;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.Run;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Determines the {@link VolumeLimits} of a run.
 *
 * @param namespace the operator's namespace
 * @param podName the operator's pod; null if it runs in none
 */
record VolumeGuard(
        ClusterClient api, String namespace, @Nullable String podName) {

    private static final String POLICY_NAME = "backups.davit.io";

    /**
     * @param directory that of the Backup's location, if it has one
     * @param earlierRuns the Backup's runs under any cluster ID, because the cluster may have given one up
     */
    VolumeLimits limitsFor(Backup backup, Optional<Path> directory, List<Run> earlierRuns, Instant now) {
        return new VolumeLimits(
                directory
                        .flatMap(path -> findOwnPod().map(pod -> pvcsHolding(path, pod)))
                        .orElse(Set.of()),
                earlierRuns.stream().anyMatch(run -> RunMetadata.recordsCheckedSpec(run, backup))
                        || api.get(ValidatingAdmissionPolicy.class, null, POLICY_NAME)
                                .map(policy -> hasChecked(policy.getMetadata(), backup, now))
                                .orElse(true));
    }

    private Optional<Pod> findOwnPod() {
        return Optional.ofNullable(podName).flatMap(name -> api.get(Pod.class, namespace, name));
    }

    /** Returns the PVCs that the pod's containers see a directory on. */
    static Set<DataPath> pvcsHolding(Path directory, Pod pod) {
        Set<String> volumes = pod.getSpec().getContainers().stream()
                .flatMap(container -> findInnermostMount(container, directory).stream())
                .map(VolumeMount::getName)
                .collect(Collectors.toSet());
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volumes.contains(volume.getName()))
                .flatMap(volume -> ExecPods.findPvcName(pod, volume).stream())
                .map(name ->
                        new DataPath(DataPath.VOLUMES_KIND, pod.getMetadata().getNamespace(), name))
                .collect(Collectors.toSet());
    }

    private static Optional<VolumeMount> findInnermostMount(Container container, Path directory) {
        return container.getVolumeMounts().stream()
                .filter(mount -> directory.toAbsolutePath().normalize().startsWith(mount.getMountPath()))
                .max(Comparator.comparing(mount -> Path.of(mount.getMountPath()).getNameCount()));
    }

    /**
     * Returns whether the policy, as it is now, has admitted the Backup's spec. An earlier one may have checked only the
     * permission to read objects, and nothing records who the author was.
     */
    static boolean hasChecked(ObjectMeta policy, Backup backup, Instant now) {
        if (Objects.equals(policy.getGeneration(), 1L)) {
            return true;
        }
        Instant written = Objects.requireNonNullElseGet(
                SpecChanges.lastChangeTime(
                        backup,
                        backup.getStatus() == null ? null : backup.getStatus().specChangeTime(),
                        now),
                () -> BackupSchedules.creationTime(backup));
        return policy.getManagedFields().stream()
                .filter(entry -> entry.getFieldsV1() != null
                        && entry.getFieldsV1().getAdditionalProperties().containsKey("f:spec"))
                .map(ManagedFieldsEntry::getTime)
                .filter(Objects::nonNull)
                .map(Instant::parse)
                .noneMatch(written::isBefore);
    }
}
