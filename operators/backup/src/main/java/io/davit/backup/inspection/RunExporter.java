package io.davit.backup.inspection;

import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.copies.BackupException;
import io.davit.operator.client.KubernetesClients;
import io.davit.repository.index.Entry;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;

/** Exports a run as plain files. Only their owner can read them, because they include Secrets. */
public final class RunExporter {

    private RunExporter() {}

    /**
     * Writes objects as files such as {@code namespaces/shop/deployments.apps/web.yaml}, without server-populated
     * metadata, and application data unchanged.
     *
     * @param directory the directory to create, which must not exist
     * @return the number of files
     */
    public static long write(RunReader run, Path directory) throws IOException {
        try {
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (FileAlreadyExistsException e) {
            throw new BackupException("Exists", directory + " already exists: specify a new directory", e);
        }
        KubernetesSerialization yaml = KubernetesClients.serialization();
        long written = 0;
        try (Stream<Entry> entries = run.entries()) {
            for (Iterator<Entry> each = entries.iterator(); each.hasNext(); written++) {
                Entry entry = each.next();
                Optional<ObjectPath> object = ObjectPath.parse(entry.path());
                Path file = inside(directory, object.map(ObjectPath::file).orElse(entry.path()));
                Files.createDirectories(file.getParent());
                if (object.isPresent()) {
                    Files.writeString(
                            file,
                            yaml.asYaml(ObjectJson.withoutBookkeeping(ObjectJson.read(entry.path(), run.read(entry)))));
                } else {
                    try (InputStream content = run.open(entry)) {
                        Files.copy(content, file);
                    }
                }
            }
        }
        return written;
    }

    /** Resolves a path and prevents traversal, because users choose the names of application data. */
    private static Path inside(Path directory, String path) {
        Path file = directory.resolve(path).normalize();
        if (!file.startsWith(directory.normalize())) {
            throw new BackupException(
                    "InvalidPath", path + " is outside the target directory; no further files were written");
        }
        return file;
    }
}
