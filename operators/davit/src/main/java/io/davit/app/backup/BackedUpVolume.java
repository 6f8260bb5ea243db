package io.davit.app.backup;

import io.davit.app.cli.CommandException;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.TruncatedArchives;
import io.davit.backup.content.VolumeArchive;
import io.davit.model.json.Json;
import io.davit.repository.index.Entry;
import io.davit.repository.restic.VolumeReader;
import io.davit.repository.restic.format.FormatException;
import io.davit.repository.run.RunReader;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The files of a volume in a run, which are a restic snapshot or a tar archive. */
final class BackedUpVolume implements AutoCloseable {

    record FileInfo(String path, boolean directory, int mode, long uid, long gid, long size, Instant modified) {}

    private final RunReader runReader;
    private final Entry descriptorEntry;
    private final Entry archiveEntry;
    private final @Nullable VolumeReader snapshotReader;
    private final Map<String, String> corruptFiles = new LinkedHashMap<>();

    /**
     * @param name {@code NAMESPACE/PVC}
     * @throws CommandException if the run does not have the volume's files
     */
    BackedUpVolume(RunReader runReader, String name) {
        Map<String, Entry> entries;
        try (Stream<Entry> all = runReader.entries()) {
            entries = all.filter(entry -> entry.path().startsWith(DataPath.VOLUMES_KIND + "/"))
                    .collect(Collectors.toMap(Entry::path, Function.identity()));
        }
        List<DataPath> volumes = entries.keySet().stream()
                .sorted()
                .flatMap(path -> DataPath.parseDescriptorPath(path).stream())
                .toList();
        DataPath volume = volumes.stream()
                .filter(each -> each.qualifiedName().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandException("run %s has no volume %s; it has %s"
                        .formatted(
                                runReader.run().id().name(),
                                name,
                                volumes.isEmpty()
                                        ? "none"
                                        : volumes.stream()
                                                .map(DataPath::qualifiedName)
                                                .collect(Collectors.joining(", ")))));
        Entry descriptor = entries.get(volume.descriptorPath());
        Entry data = entries.getOrDefault(volume.dataPath(), entries.get(volume.resticTreeIdPath()));
        if (descriptor == null || data == null) {
            throw new CommandException(
                    "volume %s was backed up as a VolumeSnapshot, so the location does not have its files: restore it into a cluster"
                            .formatted(name));
        }
        this.runReader = runReader;
        this.descriptorEntry = descriptor;
        this.archiveEntry = data;
        this.snapshotReader =
                volume.findStoredVolume(runReader.run()).map(runReader::open).orElse(null);
    }

    /** Returns the names of the volumes whose files the run has; at least one. */
    static List<String> listVolumeNames(RunReader run) {
        try (Stream<Entry> entries = run.entries()) {
            Set<String> paths = entries.map(Entry::path)
                    .filter(path -> path.startsWith(DataPath.VOLUMES_KIND + "/"))
                    .collect(Collectors.toSet());
            List<String> names = paths.stream()
                    .flatMap(path -> DataPath.parseDescriptorPath(path).stream())
                    .filter(volume -> paths.contains(volume.dataPath()) || paths.contains(volume.resticTreeIdPath()))
                    .map(DataPath::qualifiedName)
                    .sorted()
                    .toList();
            if (names.isEmpty()) {
                throw new CommandException("run %s has no files of volumes"
                        .formatted(run.run().id().name()));
            }
            return names;
        }
    }

    long sizeBytes() {
        return snapshotReader == null ? archiveEntry.size() : snapshotReader.totalBytes();
    }

    /** Opens a tar archive that has at least these normalized paths, or all if there are none. */
    InputStream openTar(List<String> paths) {
        return snapshotReader == null
                ? runReader.open(archiveEntry)
                : snapshotReader.openTar(paths, false, this::recordCorruptFile);
    }

    /** Visits the entries of that archive. */
    void forEachFile(List<String> paths, Consumer<FileInfo> files) throws IOException {
        if (snapshotReader != null) {
            snapshotReader.forEachFile(
                    paths,
                    file -> files.accept(new FileInfo(
                            file.path(),
                            file.isDirectory(),
                            file.mode(),
                            file.uid(),
                            file.gid(),
                            file.size(),
                            file.modificationTime())),
                    this::recordCorruptFile);
            return;
        }
        try (TarArchiveInputStream tar = ArchiveExtractor.openTar(() -> openTar(paths))) {
            for (TarArchiveEntry file; (file = ArchiveExtractor.nextEntry(tar)) != null; ) {
                files.accept(new FileInfo(
                        ArchiveExtractor.normalizePath(file.getName()),
                        file.isDirectory(),
                        file.getMode() & 07777,
                        file.getLongUserId(),
                        file.getLongGroupId(),
                        file.getRealSize(),
                        file.getLastModifiedTime().toInstant()));
            }
        }
        if (isTruncated()) {
            corruptFiles.put("", "its archive is truncated, so files may be missing");
        }
    }

    private void recordCorruptFile(String path, FormatException cause) {
        corruptFiles.put(path, String.valueOf(cause.getMessage()));
    }

    /** Returns the paths that could not be read so far, with the causes. */
    Map<String, String> corruptFiles() {
        return corruptFiles;
    }

    boolean isTruncated() throws IOException {
        return TruncatedArchives.isTruncated(runReader, archiveEntry);
    }

    /** Returns the warnings about files that were not archived exactly. */
    List<String> warnings() {
        return Json.parse(runReader.read(descriptorEntry))
                .path(VolumeArchive.DESCRIPTOR_FIELD)
                .path("warnings")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    @Override
    public void close() {
        if (snapshotReader != null) {
            snapshotReader.close();
        }
    }
}
