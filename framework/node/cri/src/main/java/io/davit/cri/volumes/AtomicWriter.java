package io.davit.cri.volumes;

import io.davit.cri.linux.Mounts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces all files of a volume atomically, in the layout of kubelet's atomic writer, which programs that watch their
 * configuration rely on: the files are in a timestamped directory, {@code ..data} links to it, and each visible name
 * links through {@code ..data}.
 */
final class AtomicWriter {

    private static final String DATA_LINK_NAME = "..data";
    private static final DateTimeFormatter DIRECTORY_NAME_FORMAT =
            DateTimeFormatter.ofPattern("'..'yyyy_MM_dd_HH_mm_ss.nnnnnnnnn").withZone(ZoneOffset.UTC);

    private AtomicWriter() {}

    /** @param mode permission bits */
    record FileContent(ByteBuffer bytes, int mode) {

        static FileContent of(byte[] bytes, int mode) {
            return new FileContent(ByteBuffer.wrap(bytes), mode);
        }
    }

    /**
     * Writes the files.
     *
     * @param group the group that owns and may read the files
     */
    static void write(Path volume, Map<String, FileContent> files, @Nullable Long group, Instant now)
            throws IOException {
        Path version = Files.createDirectory(volume.resolve(DIRECTORY_NAME_FORMAT.format(now)));
        Set<String> visible = new HashSet<>();
        for (Map.Entry<String, FileContent> file : files.entrySet()) {
            Path path = version.resolve(file.getKey()).normalize();
            if (!path.startsWith(version) || file.getKey().startsWith("..")) {
                throw new IOException("invalid path: " + file.getKey());
            }
            visible.add(version.relativize(path).getName(0).toString());
            Files.createDirectories(path.getParent());
            try (FileChannel channel =
                    FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                channel.write(file.getValue().bytes().duplicate());
            }
            Files.setAttribute(path, "unix:mode", file.getValue().mode() | (group == null ? 0 : 0440));
            if (group != null) {
                Files.setAttribute(path, "unix:gid", group.intValue());
            }
        }
        try (Stream<Path> all = Files.walk(version)) {
            for (Path directory : all.filter(Files::isDirectory).toList()) {
                Files.setAttribute(directory, "unix:mode", 0755); // regardless of the agent's umask
            }
        }
        Path next = volume.resolve("..data_tmp");
        Files.deleteIfExists(next);
        Files.createSymbolicLink(next, version.getFileName());
        Files.move(next, volume.resolve(DATA_LINK_NAME), StandardCopyOption.ATOMIC_MOVE);
        for (String name : visible) {
            if (!Files.isSymbolicLink(volume.resolve(name))) {
                Files.createSymbolicLink(volume.resolve(name), Path.of(DATA_LINK_NAME, name));
            }
        }
        removeStaleFiles(volume, version, visible);
    }

    /** Removes old versions and stale links. Other entries are mount points of nested volumes and are kept. */
    private static void removeStaleFiles(Path volume, Path version, Set<String> visible) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(volume)) {
            for (Path entry : entries) {
                String name = entry.getFileName().toString();
                if (Files.isSymbolicLink(entry)) {
                    if (!name.equals(DATA_LINK_NAME) && !visible.contains(name)) {
                        Files.delete(entry);
                    }
                } else if (name.startsWith("..") && !entry.equals(version)) {
                    Mounts.unmountAndDelete(entry);
                }
            }
        }
    }
}
