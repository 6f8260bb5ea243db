package io.davit.backup.capture;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.VolumeArchive;
import io.davit.backup.progress.TransferPosition;
import io.davit.locations.BackupException;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.ExcludedPaths;
import io.davit.locations.command.LiveDatabases;
import io.davit.locations.command.PodUser;
import io.davit.locations.command.Restic;
import io.davit.locations.command.ResticTransfer;
import io.davit.locations.command.Tar;
import io.davit.locations.command.VolumeFiles;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.restic.RepositoryView;
import io.davit.repository.restic.VolumeWriter;
import io.davit.repository.restic.format.FormatException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies the files of one volume: with restic if possible, and otherwise as a tar archive through the exec stream. */
final class FileCopy {

    /** What the data mover has mounted. */
    enum Mount {
        CLONE,
        UNUSED,
        /** In use, in a namespace in which a pre hook has run. */
        FROZEN,
        LIVE
    }

    private final SelectedVolume volume;
    private final DataPath path;
    private final Mount mount;
    private final String image;
    private final ExcludedPaths excluded;
    private final DataEntries entries;
    private final ResticTransfer transfer;
    private final TransferPosition position;
    private Optional<VolumeWriter> writer = Optional.empty();
    private Optional<Restic.Result> uploadResult = Optional.empty();
    private Optional<String> modifiedDatabase = Optional.empty();
    private @Nullable VolumeArchive archive;

    FileCopy(
            SelectedVolume volume,
            Mount mount,
            String image,
            DataMover mover,
            DataEntries entries,
            LongConsumer progress) {
        this.volume = volume;
        this.path = volume.path();
        this.mount = mount;
        this.image = image;
        this.excluded =
                new ExcludedPaths(Objects.requireNonNullElse(volume.settings().excludedPaths(), List.of()));
        this.entries = entries;
        this.transfer = new ResticTransfer(mover);
        this.position = new TransferPosition(progress);
    }

    boolean hasStartedUpload() {
        return writer.isPresent();
    }

    /** Reads the files. After a disruption of restic, another call resumes the upload. */
    void read(VolumeFiles files, @Nullable PodUser user) throws IOException {
        Tar tar = files.detectTar();
        LiveDatabases databases = mount == Mount.LIVE || mount == Mount.FROZEN ? files.watchDatabases(excluded) : null;
        if (databases != null && mount == Mount.LIVE) {
            databases.serverMarkerFile().ifPresent(file -> {
                throw databaseInUseError("contains the files of a running database (%s)".formatted(file));
            });
        }
        List<String> warnings = new ArrayList<>();
        uploadResult = files.tryResticTransfer(
                transfer,
                this::view,
                (restic, session) -> restic.backup(session, excluded, mount == Mount.CLONE, position));
        if (uploadResult.isPresent()) {
            warnings.addAll(uploadResult.get().warnings());
        } else {
            writer.ifPresent(VolumeWriter::abandon);
            warnings.addAll(
                    files.archive(tar, excluded, data -> entries.addStream(path, position.countingStream(data))));
        }
        if (databases != null) {
            // Unlike tar, restic does not notice that a file changes while it is read.
            List<String> changes = uploadResult.isPresent() ? databases.modificationWarnings() : List.of();
            warnings.addAll(changes);
            modifiedDatabase =
                    uploadResult.isPresent() && changes.isEmpty() ? Optional.empty() : databases.findModified();
        }
        modifiedDatabase.ifPresent(file -> warnings.add(
                "the database file %s was written while it was copied, and may be corrupt".formatted(file)));
        archive = new VolumeArchive(tar, image, user, warnings);
    }

    private Optional<RepositoryView> view() {
        writer = writer.or(() -> entries.beginVolume(path));
        return writer.map(VolumeWriter::view);
    }

    /** Adds the files to the run, and returns warnings. This needs neither the data mover nor the application to be frozen. */
    List<String> finish(ClusterClient api) {
        if (uploadResult.isPresent()) {
            try (VolumeWriter finished = writer.orElseThrow()) {
                entries.addTree(path, finished.finish(uploadResult.get().bytes()));
            } catch (FormatException e) {
                throw new BackupException("CommandFailed", path + ": " + e.getMessage(), e);
            }
        }
        VolumeArchive read = Objects.requireNonNull(archive);
        entries.addDescriptor(
                path, ((ObjectNode) api.toTree(volume.settings())).set(VolumeArchive.FIELD, api.toTree(read)));
        if (modifiedDatabase.isPresent()) {
            throw databaseInUseError(
                    "contains a database that was written while it was copied (%s)".formatted(modifiedDatabase.get()));
        }
        return Stream.concat(transfer.warning().stream(), read.warnings().stream())
                .map(warning -> path + ": " + warning)
                .toList();
    }

    private BackupException databaseInUseError(String problem) {
        return new BackupException(
                "DatabaseInUse",
                "%s %s: back it up with a dump command or from a snapshot, or freeze it with a pre hook"
                        .formatted(volume, problem));
    }
}
