package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.VolumeArchive;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.HelperPod;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.locations.command.PodUser;
import io.davit.locations.command.VolumeFiles;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Starts the data movers of one restore. Thread-safe. */
final class RestoreMovers {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /** @param asUser whether to run as the archive's user even where root is allowed */
    record Settings(String image, VolumeArchive archive, boolean asUser) {}

    private final KubernetesClient client;
    private final ExecPods execPods;
    private final DataMoverPlacement placement;
    private final VolumeMarks marks;

    /** New volumes are placed one at a time, because each placement depends on the earlier ones. */
    private final Lock placementLock = new ReentrantLock();

    RestoreMovers(KubernetesClient client, ExecPods execPods, DataMoverPlacement placement, VolumeMarks marks) {
        this.client = client;
        this.execPods = execPods;
        this.placement = placement;
        this.marks = marks;
    }

    /** Returns a key that the volumes of one pod share. Their data movers must take turns, because each attaches all of them. */
    String groupOf(DataPath volume) {
        return volume.namespace() + placement.findPvcsMountedWith(volume);
    }

    /** @param workload the pod that has the volume mounted */
    boolean isEmpty(PersistentVolumeClaim pvc, Settings settings, Pod workload) throws IOException {
        PodUser user = PodUser.of(workload, pvc.getMetadata().getName())
                .orElse(settings.archive().user());
        try (VolumeFiles files =
                new VolumeFiles(client, execPods.start(build(pvc, settings, workload), user, START_TIMEOUT))) {
            return files.isEmpty();
        }
    }

    /** Starts a data mover that can write to the volume. */
    VolumeFiles open(DataPath path, PersistentVolumeClaim pvc, Settings settings) {
        Pod desired = build(pvc, settings, null);
        execPods.deleteLeftoverPods(pvc.getMetadata().getNamespace(), path.name());
        if (pvc.getSpec().getVolumeName() != null) {
            placement.applyConstraints(desired.getSpec(), path, pvc);
            return recordNode(pvc, execPods.start(desired, settings.archive().user(), START_TIMEOUT));
        }
        placementLock.lock();
        try {
            placement.applyConstraints(desired.getSpec(), path, pvc);
            return recordNode(
                    pvc,
                    execPods.startFirstVolumeConsumer(
                            desired, settings.archive().user(), START_TIMEOUT));
        } finally {
            placementLock.unlock();
        }
    }

    private VolumeFiles recordNode(PersistentVolumeClaim pvc, HelperPod mover) {
        try {
            marks.markPlaced(pvc, mover.nodeName());
            return new VolumeFiles(client, mover);
        } catch (RuntimeException e) {
            mover.close();
            throw e;
        }
    }

    /** Beside a workload, the volume is mounted read-only. */
    private static Pod build(PersistentVolumeClaim pvc, Settings settings, @Nullable Pod workload) {
        Pod pod = HelperPodSpecs.buildVolumePod(
                pvc.getMetadata().getNamespace(),
                settings.image(),
                pvc.getMetadata().getName(),
                workload != null,
                workload);
        PodUser user = settings.archive().user();
        return settings.asUser() && user != null ? HelperPodSpecs.withRestrictedSecurityContext(pod, user) : pod;
    }
}
