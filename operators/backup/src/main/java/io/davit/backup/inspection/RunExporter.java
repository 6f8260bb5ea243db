package io.davit.backup.inspection;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.locations.BackupException;
import io.davit.locations.command.FileProblems;
import io.davit.model.file.PortableFiles;
import io.davit.operator.client.KubernetesClients;
import io.davit.repository.index.Entry;
import io.davit.repository.restic.VolumeReader;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Exports a run as plain files. Only their owner can read them, because they include Secrets. */
public final class RunExporter {

    private RunExporter() {}

    /**
     * Writes objects as files such as {@code namespaces/shop/deployments.apps/web.yaml}, without server-populated
     * metadata, volumes as tar archives, and the output of commands unchanged.
     *
     * @param directory the directory to create, which must not exist
     * @return the number of files
     */
    public static long write(RunReader run, Path directory) throws IOException {
        try {
            Files.createDirectory(directory, PortableFiles.ownerOnlyDirectory(directory));
        } catch (FileAlreadyExistsException e) {
            throw new BackupException("Exists", directory + " already exists: specify a new directory", e);
        }
        KubernetesSerialization yaml = KubernetesClients.serialization();
        long written = 0;
        FileProblems damaged = FileProblems.forErrors();
        try (Stream<Entry> entries = run.entries()) {
            for (Iterator<Entry> each = entries.iterator(); each.hasNext(); written++) {
                Entry entry = each.next();
                Optional<ObjectPath> object = ObjectPath.parse(entry.path());
                Optional<DataPath> volume = DataPath.parseResticTreeIdPath(entry.path());
                Path file = resolveSafely(
                        directory,
                        object.map(ObjectPath::exportFilePath)
                                .or(() -> volume.map(DataPath::dataPath))
                                .orElse(entry.path()));
                Files.createDirectories(file.getParent());
                if (object.isPresent()) {
                    Files.writeString(
                            file,
                            yaml.asYaml(
                                    ObjectJson.withoutServerMetadata(ObjectJson.read(entry.path(), run.read(entry)))),
                            StandardOpenOption
                                    .CREATE_NEW); // names that differ only in case collide on Windows and macOS
                } else if (volume.isPresent()) {
                    writeVolume(run, volume.get(), file, damaged);
                } else {
                    try (InputStream content = run.open(entry)) {
                        Files.copy(content, file);
                    }
                }
            }
        }
        try {
            damaged.throwIfNotEmpty();
        } catch (IOException e) {
            throw new BackupException("Damaged", "the exported archives have " + e.getMessage(), e);
        }
        return written;
    }

    private static void writeVolume(RunReader run, DataPath path, Path file, FileProblems damaged) throws IOException {
        try (VolumeReader volume = run.open(path.findStoredVolume(run.run()).orElseThrow());
                InputStream archive = volume.openTar(
                        List.of(),
                        true,
                        (name, cause) -> damaged.add(
                                FileProblems.NOT_RESTORED_PROBLEM,
                                path + "/" + name,
                                String.valueOf(cause.getMessage())))) {
            Files.copy(archive, file);
        }
    }

    /** Resolves a path and prevents traversal, because users choose the names of application data. */
    private static Path resolveSafely(Path directory, String path) {
        Path file = directory
                .resolve(Stream.of(path.split("/"))
                        .map(name -> PortableFiles.escapeName(directory, name))
                        .collect(Collectors.joining("/")))
                .normalize();
        if (!file.startsWith(directory.normalize())) {
            throw new BackupException(
                    "InvalidPath", path + " is outside the target directory; no further files were written");
        }
        return file;
    }
}
