package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.VolumeArchive;
import io.davit.backup.restore.VolumeAction.Content;
import io.davit.crds.backup.Restore.ConflictPolicy;
import io.davit.locations.BackupException;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.Tar;
import io.davit.locations.command.VolumeFiles;
import io.davit.repository.run.Run;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Looks into the volume of a PVC, and writes the files of a backup if it may. Thread-safe. */
final class VolumeFiller {

    private static final Duration POD_STOP_TIMEOUT = Duration.ofMinutes(5);

    /** The result for a volume that has not failed. */
    sealed interface Result {

        /** @param warnings about files that were not restored exactly */
        record Written(List<String> warnings) implements Result {}

        /** The volume keeps its own files. */
        record Kept() implements Result {}
    }

    /** @param source empty if the data is in a CSI snapshot, which an existing PVC cannot receive */
    record Request(
            DataPath path,
            PersistentVolumeClaim pvc,
            ConflictPolicy policy,
            RestoreMovers.Settings settings,
            Optional<FileSource> source) {}

    private final ExecPods execPods;
    private final RestoreMovers movers;
    private final VolumeMarks marks;
    private final Run run;
    private final Advice advice;

    VolumeFiller(ExecPods execPods, RestoreMovers movers, VolumeMarks marks, Run run, Advice advice) {
        this.advice = advice;
        this.execPods = execPods;
        this.movers = movers;
        this.marks = marks;
        this.run = run;
    }

    Result fill(Request request) throws IOException {
        PersistentVolumeClaim pvc = request.pvc();
        if (request.source().isEmpty()
                && (request.policy() == ConflictPolicy.Recreate || !VolumeBinding.isBound(pvc))) {
            throw snapshotNeedsNewPvc();
        }
        if ("Block".equals(pvc.getSpec().getVolumeMode())) {
            if (!isOriginal(pvc)) {
                throw new IOException("a raw block volume cannot be inspected: delete the PVC first");
            }
            return new Result.Kept();
        }
        Optional<Pod> user = findUser(pvc);
        if (user.isPresent()) {
            if (!canKeepMounted(request, user.get())) {
                throw inUse(user.get(), pvc.getMetadata().getName());
            }
            marks.markKept(pvc);
            return new Result.Kept();
        }
        try (VolumeFiles files = movers.open(request.path(), pvc, request.settings())) {
            return switch (VolumeAction.choose(
                    files.isEmpty() ? Content.EMPTY : populatedContent(pvc), request.policy())) {
                case FILL -> write(request, files, false);
                case REPLACE -> write(request, files, true);
                case KEEP -> {
                    marks.markKept(pvc);
                    yield new Result.Kept();
                }
                case REJECT ->
                    throw new IOException("the volume already has files%s: to replace them, %s"
                            .formatted(
                                    VolumeMarks.isPartlyWritten(pvc)
                                            ? " from an unfinished restore of another run"
                                            : "",
                                    advice.toOverwrite(request.path())));
            };
        }
    }

    /** Returns whether the PVC is older than the run, and so is not a replacement of the one that was backed up. */
    boolean isOriginal(PersistentVolumeClaim pvc) {
        return Instant.parse(pvc.getMetadata().getCreationTimestamp()).isBefore(run.started());
    }

    private Content populatedContent(PersistentVolumeClaim pvc) {
        if (!VolumeMarks.isPartlyWritten(pvc)) {
            return Content.OTHER_FILES;
        }
        return VolumeMarks.awaits(pvc, run.id()) ? Content.PART_OF_THIS_RUN : Content.PART_OF_ANOTHER_RUN;
    }

    /** A volume in use that cannot be looked into is taken to have its files only if it is the original. */
    private boolean canKeepMounted(Request request, Pod user) throws IOException {
        PersistentVolumeClaim pvc = request.pvc();
        if (VolumeAction.choose(populatedContent(pvc), request.policy()) != VolumeAction.KEEP) {
            return false;
        }
        if (request.source().isPresent() && request.source().get().isEmpty()) {
            return true;
        }
        if (user.getSpec().getNodeName() == null
                || pvc.isMarkedForDeletion()
                || pvc.getSpec().getAccessModes().contains("ReadWriteOncePod")) {
            return isOriginal(pvc);
        }
        try {
            return !movers.isEmpty(pvc, request.settings(), user);
        } catch (BackupException e) {
            if (!isOriginal(pvc) || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return true;
        }
    }

    private Result write(Request request, VolumeFiles files, boolean replace) throws IOException {
        FileSource source = request.source().orElseThrow(VolumeFiller::snapshotNeedsNewPvc);
        VolumeArchive archive = request.settings().archive();
        Tar tar = files.detectTar();
        if (source instanceof FileSource.Archive && archive.tar() == Tar.GNU && tar != Tar.GNU) {
            throw new IOException(
                    "GNU tar wrote the archive, and image %s has another tar, which would corrupt sparse files: use Davit's data mover image"
                            .formatted(request.settings().image()));
        }
        if (replace) {
            requireCapacity(request.pvc(), files, source.bytes());
            source.requireIntact();
        }
        requireUnused(request.pvc());
        marks.markWriting(request.pvc());
        if (replace) {
            files.deleteAll();
        }
        List<String> warnings = new ArrayList<>();
        archive.warnings().forEach(warning -> warnings.add("in the backup, " + warning));
        warnings.addAll(source.writeTo(files, tar));
        // A controller or a user may have created a pod in the meantime.
        requireUnused(request.pvc());
        marks.markRestored(request.pvc());
        return new Result.Written(warnings);
    }

    private static void requireCapacity(PersistentVolumeClaim pvc, VolumeFiles files, long bytes) throws IOException {
        long lacking = files.shortfall(bytes, pvc);
        if (lacking > 0) {
            throw new IOException(
                    "the existing files were kept, because the volume is %d MiB too small: expand the PVC, or empty it yourself if the files are sparse or compressed"
                            .formatted(Math.ceilDiv(lacking, 1 << 20)));
        }
    }

    private Optional<Pod> findUser(PersistentVolumeClaim pvc) {
        return execPods.findBlockingPod(
                pvc.getMetadata().getNamespace(), pvc.getMetadata().getName(), POD_STOP_TIMEOUT);
    }

    private void requireUnused(PersistentVolumeClaim pvc) {
        findUser(pvc).ifPresent(pod -> {
            throw inUse(pod, pvc.getMetadata().getName());
        });
    }

    static BackupException inUse(Pod pod, String pvcName) {
        return new BackupException(
                "VolumeInUse",
                "pod %s/%s uses PVC %s, and must not run while its files are restored: stop it, such as with kubectl scale --replicas=0, then restore again"
                        .formatted(
                                pod.getMetadata().getNamespace(),
                                pod.getMetadata().getName(),
                                pvcName));
    }

    private static IOException snapshotNeedsNewPvc() {
        return new IOException("a volume snapshot can be restored only into a new PVC: delete the PVC first");
    }
}
