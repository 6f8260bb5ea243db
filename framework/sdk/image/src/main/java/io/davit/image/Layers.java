package io.davit.image;

import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Converts directories to reproducible layers that any user can read, whatever the build machine's operating system. */
public final class Layers {

    /** Numeric, so that the kubelet can verify {@code runAsNonRoot}. */
    public static final String IMAGE_USER = "1000:1000";

    private static final FilePermissions EXECUTABLE_PERMISSIONS = FilePermissions.fromOctalString("755");

    private final Instant modificationTime;

    /** Takes the modification time for all files. */
    public Layers(Instant modificationTime) {
        this.modificationTime = modificationTime;
    }

    /** Sets the modification times that the files will have in the image. An AOT cache is only valid with the same times. */
    public void setModificationTimes(Path root) throws IOException {
        for (Path file : listDescendants(root)) {
            Files.setLastModifiedTime(file, FileTime.from(modificationTime));
        }
    }

    /** Returns a layer with a directory's content at the root. Only the files in {@code /usr/bin} are executable. */
    public FileEntriesLayer createLayer(Path root) throws IOException {
        return createLayer(root, path -> true);
    }

    /** Returns a layer with the files whose paths in the image match a filter. */
    public FileEntriesLayer createLayer(Path root, Predicate<String> filter) throws IOException {
        FileEntriesLayer.Builder layer = FileEntriesLayer.builder().setName(String.valueOf(root.getFileName()));
        for (Path file : listDescendants(root)) {
            String path = "/"
                    + root.relativize(file)
                            .toString()
                            .replace(root.getFileSystem().getSeparator(), "/");
            if (!Files.isDirectory(file) && filter.test(path)) {
                layer.addEntry(
                        file,
                        AbsoluteUnixPath.get(path),
                        path.startsWith("/usr/bin/")
                                ? EXECUTABLE_PERMISSIONS
                                : FilePermissions.DEFAULT_FILE_PERMISSIONS,
                        modificationTime);
            }
        }
        return layer.build();
    }

    /** Returns an empty directory that is writable by the image's user, and by group 0 for OpenShift's arbitrary UIDs. */
    public FileEntriesLayer createWritableDirectoryLayer(String path) {
        // Jib takes only the file type from the source.
        return FileEntriesLayer.builder()
                .setName(path)
                .addEntry(
                        Path.of("."),
                        AbsoluteUnixPath.get(path),
                        FilePermissions.fromOctalString("775"),
                        modificationTime,
                        "1000:0")
                .build();
    }

    private static List<Path> listDescendants(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.skip(1).sorted().toList();
        }
    }
}
