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

    record ListedFile(String path, boolean directory, int mode, long uid, long gid, long size, Instant modified) {}

    private final RunReader run;
    private final Entry descriptor;
    private final Entry archive;
    private final @Nullable VolumeReader snapshot;
    private final Map<String, String> corruptFiles = new LinkedHashMap<>();

    /**
     * @param name {@code NAMESPACE/PVC}
     * @throws CommandException if the run does not have the volume's files
     */
    BackedUpVolume(RunReader run, String name) {
        Map<String, Entry> entries;
        try (Stream<Entry> all = run.entries()) {
            entries = all.filter(entry -> entry.path().startsWith(DataPath.VOLUMES + "/"))
                    .collect(Collectors.toMap(Entry::path, Function.identity()));
        }
        List<DataPath> volumes = entries.keySet().stream()
                .sorted()
                .flatMap(path -> DataPath.parse(path).stream())
                .toList();
        DataPath volume = volumes.stream()
                .filter(each -> each.qualifiedName().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandException("run %s has no volume %s; it has %s"
                        .formatted(
                                run.run().id().name(),
                                name,
                                volumes.isEmpty()
                                        ? "none"
                                        : volumes.stream()
                                                .map(DataPath::qualifiedName)
                                                .collect(Collectors.joining(", ")))));
        Entry descriptor = entries.get(volume.descriptorPath());
        Entry data = entries.getOrDefault(volume.dataPath(), entries.get(volume.treePath()));
        if (descriptor == null || data == null) {
            throw new CommandException(
                    "volume %s was backed up as a VolumeSnapshot, so the location does not have its files: restore it into a cluster"
                            .formatted(name));
        }
        this.run = run;
        this.descriptor = descriptor;
        this.archive = data;
        this.snapshot = volume.findStoredVolume(run.run()).map(run::open).orElse(null);
    }

    /** Returns the names of the volumes whose files the run has; at least one. */
    static List<String> namesWithFiles(RunReader run) {
        try (Stream<Entry> entries = run.entries()) {
            Set<String> paths = entries.map(Entry::path)
                    .filter(path -> path.startsWith(DataPath.VOLUMES + "/"))
                    .collect(Collectors.toSet());
            List<String> names = paths.stream()
                    .flatMap(path -> DataPath.parse(path).stream())
                    .filter(volume -> paths.contains(volume.dataPath()) || paths.contains(volume.treePath()))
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

    long size() {
        return snapshot == null ? archive.size() : snapshot.totalBytes();
    }

    /** Opens a tar archive that has at least these normalized paths, or all if there are none. */
    InputStream open(List<String> paths) {
        return snapshot == null ? run.open(archive) : snapshot.openTar(paths, false, this::onDamage);
    }

    /** Visits the entries of that archive. */
    void list(List<String> paths, Consumer<ListedFile> files) throws IOException {
        if (snapshot != null) {
            snapshot.list(
                    paths,
                    file -> files.accept(new ListedFile(
                            file.path(),
                            file.isDirectory(),
                            file.mode(),
                            file.uid(),
                            file.gid(),
                            file.size(),
                            file.modified())),
                    this::onDamage);
            return;
        }
        try (TarArchiveInputStream tar = ArchiveExtractor.open(() -> open(paths))) {
            for (TarArchiveEntry file; (file = ArchiveExtractor.next(tar)) != null; ) {
                files.accept(new ListedFile(
                        ArchiveExtractor.normalize(file.getName()),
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

    private void onDamage(String path, FormatException cause) {
        corruptFiles.put(path, String.valueOf(cause.getMessage()));
    }

    /** Returns the paths that could not be read so far, with the causes. */
    Map<String, String> corruptFiles() {
        return corruptFiles;
    }

    boolean isTruncated() throws IOException {
        return TruncatedArchives.isTruncated(run, archive);
    }

    /** Returns the warnings about files that were not archived exactly. */
    List<String> warnings() {
        return Json.parse(run.read(descriptor))
                .path(VolumeArchive.FIELD)
                .path("warnings")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    @Override
    public void close() {
        if (snapshot != null) {
            snapshot.close();
        }
    }
}
