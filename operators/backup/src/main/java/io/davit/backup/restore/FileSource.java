package io.davit.backup.restore;

import io.davit.backup.progress.TransferOffsetTracker;
import io.davit.locations.Disruptions;
import io.davit.locations.command.FileProblems;
import io.davit.locations.command.Restic;
import io.davit.locations.command.ResticTransfer;
import io.davit.locations.command.Tar;
import io.davit.locations.command.VolumeFiles;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.index.Entry;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.restic.VolumeReader;
import io.davit.repository.run.RunReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** The stored files of one volume. It outlives the data movers of repeated attempts. */
sealed interface FileSource {

    /** Reads all stored data, so that a corrupt backup is detected before existing files are deleted. */
    void requireIntact() throws IOException;

    /** Writes the files, and returns warnings about those that were not restored exactly. */
    List<String> writeTo(VolumeFiles files, Tar tar) throws IOException;

    long bytes();

    /** Returns whether the volume had no data. */
    boolean isEmpty() throws IOException;

    /** A tar archive in the run. */
    record Archive(RunReader run, Entry data, boolean truncated, TransferOffsetTracker position) implements FileSource {

        /** GNU tar pads an archive to this size. A larger one is not parsed, because it is untrusted. */
        private static final int MAX_EMPTY_BYTES = 10_240;

        @Override
        public long bytes() {
            return data.size();
        }

        @Override
        public boolean isEmpty() throws IOException {
            if (data.size() > MAX_EMPTY_BYTES) {
                return false;
            }
            try (TarArchiveInputStream tar = new TarArchiveInputStream(run.open(data))) {
                for (TarArchiveEntry file; (file = tar.getNextEntry()) != null; ) {
                    if (!file.isDirectory()) {
                        return false;
                    }
                }
                return true;
            }
        }

        @Override
        public void requireIntact() throws IOException {
            if (truncated) {
                throw new IOException("its archive is truncated, so the existing files were kept");
            }
            try (InputStream check = run.open(data)) {
                check.transferTo(OutputStream.nullOutputStream());
            }
        }

        @Override
        public List<String> writeTo(VolumeFiles files, Tar tar) throws IOException {
            try (InputStream content = position.countingStream(run.open(data))) {
                List<String> warnings = files.extract(tar, content);
                if (truncated) {
                    throw new IOException("its archive is truncated, so files are missing");
                }
                return warnings;
            }
        }
    }

    /** A restic snapshot. If the data mover cannot use restic, it receives the files as a tar archive. */
    record Snapshot(RunReader run, StoredVolume storedVolume, ResticTransfer transfer, TransferOffsetTracker position)
            implements FileSource {

        @Override
        public long bytes() {
            return storedVolume.bytes();
        }

        @Override
        public boolean isEmpty() {
            return bytes() == 0;
        }

        @Override
        public void requireIntact() throws IOException {
            try (VolumeReader volume = run.open(storedVolume)) {
                Optional<RepositoryException> damage = findDamage(volume);
                if (damage.isPresent() && !volume.isReadable()) {
                    throw new IOException(
                            "the existing files were kept, because "
                                    + damage.get().getMessage(),
                            damage.get());
                }
            }
        }

        private static Optional<RepositoryException> findDamage(VolumeReader volume) {
            try {
                volume.verify(true);
                return Optional.empty();
            } catch (RepositoryException e) {
                if (e.reason() != RepositoryException.Reason.Damaged) {
                    throw e;
                }
                return Optional.of(e);
            }
        }

        @Override
        public List<String> writeTo(VolumeFiles files, Tar tar) throws IOException {
            try (VolumeReader volume = run.open(storedVolume)) {
                Optional<Restic.Result> result;
                try {
                    result = files.tryResticTransfer(
                            transfer,
                            () -> Optional.of(volume.openView()),
                            (restic, session) -> restic.restore(session, volume, position));
                } catch (IOException e) {
                    // restic sees only the run's own packs, and another pack may have a corrupt chunk intact.
                    if (Thread.currentThread().isInterrupted()
                            || Disruptions.isDisruption(e)
                            || findDamage(volume).isEmpty()
                            || !volume.isReadable()) {
                        throw e;
                    }
                    result = Optional.empty();
                }
                return result.isPresent()
                        ? files.appendNonRootHint(result.get().warnings())
                        : streamAsTar(volume, files, tar);
            }
        }

        private List<String> streamAsTar(VolumeReader volume, VolumeFiles files, Tar tar) throws IOException {
            List<String> warnings =
                    new ArrayList<>(transfer.fallbackWarning().stream().toList());
            FileProblems damaged = FileProblems.forErrors();
            try (InputStream content = volume.openTar(
                    List.of(),
                    tar == Tar.GNU,
                    (file, cause) ->
                            damaged.add(FileProblems.NOT_RESTORED_PROBLEM, file, String.valueOf(cause.getMessage())))) {
                warnings.addAll(files.extract(tar, position.countingStream(content)));
            }
            damaged.throwIfNotEmpty();
            if (tar != Tar.GNU) {
                warnings.add(
                        "the image has no GNU tar, so extended attributes, ACLs and holes were not restored: use Davit's data mover image");
            }
            return warnings;
        }
    }
}
