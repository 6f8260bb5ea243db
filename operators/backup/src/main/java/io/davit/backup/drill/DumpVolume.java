package io.davit.backup.drill;

import io.davit.backup.content.DataPath;
import io.davit.locations.BackupException;
import io.davit.locations.command.AcknowledgedCommand;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.HelperPod;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.locations.command.PodUser;
import io.davit.locations.command.RunningCommand;
import io.davit.repository.index.Entry;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives a check its dumps as files, and space to load them. Both are on a new PVC, because a database in an emptyDir
 * could fill the disk of a node that also runs production.
 */
record DumpVolume(
        KubernetesClient client, ExecPods pods, RunReader run, ScratchNamespace scratch, DrillVolumes volumes) {

    private static final String VOLUME_NAME = "dumps";
    private static final List<String> DIRECTORIES = List.of("dumps", "scratch");
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final PodUser WRITER =
            new PodUser(PodUser.NOBODY.uid(), PodUser.NOBODY.gid(), PodUser.NOBODY.gid(), null);

    /** Writes the dumps, and mounts them in the check's pod. */
    void addTo(PodSpec check, List<DataPath> dumps) {
        String claimName = volumes.createForDumps(
                dumps, dumps.stream().mapToLong(dump -> entryOf(dump).size()).sum());
        try (HelperPod writer = pods.startFirstVolumeConsumer(writerPod(claimName, check), WRITER, START_TIMEOUT)) {
            for (DataPath dump : dumps) {
                write(writer, dump);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        check.getVolumes().add(CheckJob.volume(VOLUME_NAME, claimName));
        DIRECTORIES.forEach(
                directory -> check.getContainers().getFirst().getVolumeMounts().add(mount(directory)));
    }

    private static VolumeMount mount(String directory) {
        return new VolumeMountBuilder()
                .withName(VOLUME_NAME)
                .withSubPath(directory)
                .withMountPath("/" + directory)
                .build();
    }

    /** The writer has the check's volumes and tolerations, so that the new volume is provisioned where the check can run. */
    private Pod writerPod(String claimName, PodSpec check) {
        String image = pods.dataMover().imageFor(DataMover.BUSYBOX_IMAGE, DataMover.BUSYBOX_IMAGE);
        Pod pod = HelperPodSpecs.buildVolumePod(scratch.name(), image, claimName, false, null);
        pod.setMetadata(scratch.isolate(pod.getMetadata()));
        pod.getSpec().getVolumes().addAll(check.getVolumes());
        pod.getSpec().setTolerations(new ArrayList<>(check.getTolerations()));
        return pod;
    }

    /** The check may run as any user. */
    private void write(HelperPod writer, DataPath dump) throws IOException {
        String script = "umask 0; cd %s && mkdir -p %s && cat > %s"
                .formatted(
                        HelperPodSpecs.MOUNT_PATH,
                        String.join(" ", DIRECTORIES),
                        AcknowledgedCommand.quote("dumps/" + dump.name()));
        try (InputStream data = run.open(entryOf(dump));
                RunningCommand command =
                        AcknowledgedCommand.startWithInput(client, writer.container(), List.of("sh", "-c", script))) {
            command.sendInput(data);
        }
    }

    private Entry entryOf(DataPath dump) {
        try (var entries = run.entries()) {
            return entries.filter(entry -> entry.path().equals(dump.dataPath()))
                    .findFirst()
                    .orElseThrow(() -> new BackupException("DrillNotPossible", "the run lacks the data of " + dump));
        }
    }
}
