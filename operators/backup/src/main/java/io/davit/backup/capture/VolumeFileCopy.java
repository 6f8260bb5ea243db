package io.davit.backup.capture;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.VolumeArchive;
import io.davit.backup.progress.TransferOffsetTracker;
import io.davit.locations.BackupException;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.ExcludedPaths;
import io.davit.locations.command.LiveDatabaseDetector;
import io.davit.locations.command.PodUser;
import io.davit.locations.command.Restic;
import io.davit.locations.command.ResticTransfer;
import io.davit.locations.command.Tar;
import io.davit.locations.command.VolumeFiles;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.restic.ResticRepositoryView;
import io.davit.repository.restic.VolumeWriter;
import io.davit.repository.restic.format.FormatException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies the files of one volume: with restic if possible, and otherwise as a tar archive through the exec stream. */
final class VolumeFileCopy {

    /** What the data mover has mounted. */
    enum MountMode {
        CLONE,
        UNUSED,
        /** In use, in a namespace in which a pre hook has run. */
        FROZEN,
        LIVE
    }

    /** How often all files of a clone are read, because only sizes and modification times show its changes. */
    private static final Duration CLONE_REREAD_PERIOD = Duration.ofDays(7);

    private final SelectedVolume volume;
    private final DataPath path;
    private final MountMode mountMode;
    private final String image;
    private final ExcludedPaths excludedPaths;
    private final DataEntryWriter dataEntries;
    private final ResticTransfer resticTransfer;
    private final TransferOffsetTracker position;
    private Optional<VolumeWriter> volumeWriter = Optional.empty();
    private Optional<Restic.Result> uploadResult = Optional.empty();
    private Optional<String> modifiedDatabaseFile = Optional.empty();
    private @Nullable VolumeArchive archive;

    VolumeFileCopy(
            SelectedVolume volume,
            MountMode mountMode,
            String image,
            DataMover dataMover,
            DataEntryWriter dataEntries,
            LongConsumer progress) {
        this.volume = volume;
        this.path = volume.path();
        this.mountMode = mountMode;
        this.image = image;
        this.excludedPaths =
                new ExcludedPaths(Objects.requireNonNullElse(volume.settings().excludedPaths(), List.of()));
        this.dataEntries = dataEntries;
        this.resticTransfer = new ResticTransfer(dataMover);
        this.position = new TransferOffsetTracker(progress);
    }

    /** Returns the size of the copied files. */
    long bytes() {
        return uploadResult.map(Restic.Result::bytes).orElseGet(position::position);
    }

    boolean hasStartedUpload() {
        return volumeWriter.isPresent();
    }

    /** Reads the files. After a disruption of restic, another call resumes the upload. */
    void copyFiles(VolumeFiles files, @Nullable PodUser user) throws IOException {
        Tar tar = files.detectTar();
        LiveDatabaseDetector databases = mountMode == MountMode.LIVE || mountMode == MountMode.FROZEN
                ? files.watchDatabases(excludedPaths)
                : null;
        if (databases != null && mountMode == MountMode.LIVE) {
            databases.databaseMarkerFile().ifPresent(file -> {
                throw databaseInUseException("contains the files of a running database (%s)".formatted(file));
            });
        }
        List<String> warnings = new ArrayList<>();
        uploadResult = files.tryResticTransfer(
                resticTransfer,
                this::openRepositoryView,
                (restic, session) -> restic.backup(session, excludedPaths, mountMode == MountMode.CLONE, position));
        if (uploadResult.isPresent()) {
            warnings.addAll(uploadResult.get().warnings());
        } else {
            volumeWriter.ifPresent(VolumeWriter::abandon);
            warnings.addAll(files.archive(
                    tar, excludedPaths, data -> dataEntries.addStream(path, position.countingStream(data))));
        }
        if (databases != null) {
            // Unlike tar, restic does not notice that a file changes while it is read.
            List<String> changes = uploadResult.isPresent() ? databases.modificationWarnings() : List.of();
            warnings.addAll(changes);
            modifiedDatabaseFile = uploadResult.isPresent() && changes.isEmpty()
                    ? Optional.empty()
                    : databases.findModifiedDatabaseFile();
        }
        modifiedDatabaseFile.ifPresent(file -> warnings.add(
                "the database file %s was written while it was copied, and may be corrupt".formatted(file)));
        archive = new VolumeArchive(tar, image, user, warnings);
    }

    private Optional<ResticRepositoryView> openRepositoryView() {
        volumeWriter = volumeWriter.or(() -> dataEntries.beginVolume(path));
        return volumeWriter.map(writer ->
                mountMode == MountMode.CLONE ? writer.openRereadingView(CLONE_REREAD_PERIOD) : writer.openView());
    }

    /** Adds the files to the run, and returns warnings. This needs neither the data mover nor the application to be frozen. */
    List<String> finish(ClusterClient api) {
        if (uploadResult.isPresent()) {
            try (VolumeWriter finished = volumeWriter.orElseThrow()) {
                dataEntries.addResticTreeId(
                        path, finished.finish(uploadResult.get().bytes()));
            } catch (FormatException e) {
                throw new BackupException("CommandFailed", path + ": " + e.getMessage(), e);
            }
        }
        VolumeArchive read = Objects.requireNonNull(archive);
        dataEntries.addDescriptor(
                path,
                ((ObjectNode) api.toTree(volume.settings())).set(VolumeArchive.DESCRIPTOR_FIELD, api.toTree(read)));
        if (modifiedDatabaseFile.isPresent()) {
            throw databaseInUseException("contains a database that was written while it was copied (%s)"
                    .formatted(modifiedDatabaseFile.get()));
        }
        return Stream.concat(resticTransfer.fallbackWarning().stream(), read.warnings().stream())
                .map(warning -> path + ": " + warning)
                .toList();
    }

    private BackupException databaseInUseException(String problem) {
        return new BackupException(
                "DatabaseInUse",
                "%s %s: back it up with a dump command that lists it in claimNames, or from a snapshot, or freeze it with a pre hook"
                        .formatted(volume, problem));
    }
}
