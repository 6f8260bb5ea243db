package io.davit.app.backup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.davit.app.cli.CommandException;
import io.davit.model.file.PortableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A new directory for the files of an untrusted archive, which only its owner can enter. It is created with the first
 * entry.
 *
 * <p>Nothing is overwritten or written through a link, and no link resolves to a path outside it.
 */
final class TargetDirectory {

    static final String INVALID_HARD_LINK_MESSAGE = "it is a hard link to something other than a restored file";

    private static final int BLOCK_SIZE = 1 << 16;
    private static final byte[] ZERO_BLOCK = new byte[BLOCK_SIZE];
    private static final int PERMISSION_MASK = 0777;
    private static final int OWNER_PERMISSIONS = 0700;

    /** Signals that an entry is not safe to write. */
    static final class UnsafeEntryException extends IOException {

        private static final long serialVersionUID = 1;

        UnsafeEntryException(String reason) {
            super(reason);
        }
    }

    private final Path root;
    private final byte[] buffer = new byte[BLOCK_SIZE];
    private boolean rootCreated;

    /** @throws CommandException if the directory exists, or its parent does not */
    TargetDirectory(Path root) {
        if (Files.exists(root, NOFOLLOW_LINKS)) {
            throw new CommandException(root + " already exists: specify a new directory");
        }
        Path parent = root.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            throw new CommandException("directory %s does not exist".formatted(parent));
        }
        this.root = root;
    }

    /** Its owner can always write to the directory, because its files follow. */
    void createDirectory(String name, int mode) throws IOException {
        if (name.isEmpty()) {
            createRoot();
            return;
        }
        Path directory = resolve(name);
        ensureDirectory(directory);
        setMode(directory, mode | OWNER_PERMISSIONS);
    }

    /** Writes a file with holes in place of blocks of zeros. An incomplete file is deleted. */
    void createFile(String name, InputStream content, int mode, FileTime modified) throws IOException {
        Path file = resolveNewEntryPath(name);
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try (channel) {
            long size = 0;
            for (int count; (count = content.readNBytes(buffer, 0, BLOCK_SIZE)) > 0; size += count) {
                if (!Arrays.equals(buffer, 0, count, ZERO_BLOCK, 0, count)) {
                    write(channel, ByteBuffer.wrap(buffer, 0, count), size);
                }
            }
            if (channel.size() < size) {
                write(channel, ByteBuffer.allocate(1), size - 1);
            }
        } catch (IOException | RuntimeException e) {
            Files.delete(file);
            throw e;
        }
        Files.setLastModifiedTime(file, modified);
        setMode(file, mode);
    }

    private static void write(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        channel.position(position);
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /**
     * Accepts {@code ..} only at the start of the destination. There it climbs real directories, whereas after a name it
     * could climb out of another link's destination.
     */
    void createSymbolicLink(String name, String destination) throws IOException {
        List<String> parts = Stream.of(destination.split("/"))
                .filter(part -> !part.isEmpty() && !part.equals("."))
                .toList();
        long up = parts.stream().takeWhile(".."::equals).count();
        if (destination.isEmpty()
                || destination.startsWith("/")
                || up >= name.split("/", -1).length
                || parts.lastIndexOf("..") >= up) {
            throw new UnsafeEntryException(
                    "it is a symbolic link to %s, which may be outside the target directory".formatted(destination));
        }
        if (!PortableFiles.isPosix(root)) {
            throw new UnsafeEntryException(
                    "it is a symbolic link to %s, and the file system is not POSIX".formatted(destination));
        }
        Files.createSymbolicLink(resolveNewEntryPath(name), root.getFileSystem().getPath(destination));
    }

    void createHardLink(String name, String existing) throws IOException {
        Path file = resolve(existing);
        if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
            throw new UnsafeEntryException(INVALID_HARD_LINK_MESSAGE);
        }
        Files.createLink(resolveNewEntryPath(name), file);
    }

    boolean deleteFile(String name) throws IOException {
        Path file = resolve(name);
        return Files.isRegularFile(file, NOFOLLOW_LINKS) && Files.deleteIfExists(file);
    }

    private Path resolveNewEntryPath(String name) throws IOException {
        Path path = resolve(name);
        if (Files.exists(path, NOFOLLOW_LINKS)) {
            throw new UnsafeEntryException("another entry has the same name");
        }
        return path;
    }

    /** Returns the path of an entry, and creates its parent directories. */
    private Path resolve(String name) throws IOException {
        List<String> parts = List.of(name.split("/", -1));
        if (parts.contains("..")) {
            throw new UnsafeEntryException("its path leaves the target directory");
        }
        if (!parts.stream()
                .allMatch(part -> PortableFiles.escapeName(root, part).equals(part))) {
            throw new UnsafeEntryException("its name is not valid in this file system");
        }
        createRoot();
        Path path = root;
        for (String part : parts.subList(0, parts.size() - 1)) {
            path = path.resolve(part);
            ensureDirectory(path);
        }
        return path.resolve(parts.getLast());
    }

    private void createRoot() throws IOException {
        if (!rootCreated) {
            Files.createDirectory(root, PortableFiles.ownerOnlyDirectory(root));
            rootCreated = true;
        }
    }

    private static void ensureDirectory(Path directory) throws IOException {
        if (Files.isDirectory(directory, NOFOLLOW_LINKS)) {
            return;
        }
        if (Files.exists(directory, NOFOLLOW_LINKS)) {
            throw new UnsafeEntryException("its path leads through a link or a file");
        }
        Files.createDirectory(directory);
    }

    /** Omits the setuid, setgid and sticky bits, because the local user owns the files. */
    private static void setMode(Path path, int mode) throws IOException {
        if (PortableFiles.isPosix(path)) {
            Files.setAttribute(path, "unix:mode", mode & PERMISSION_MASK);
        }
    }
}
