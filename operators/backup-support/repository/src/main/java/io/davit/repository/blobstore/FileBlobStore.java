package io.davit.repository.blobstore;

import io.davit.model.file.PortableFiles;
import io.davit.model.internal.AtomicFiles;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A blob store in a directory, such as a mounted volume. Only the owner can read its files. */
public final class FileBlobStore implements BlobStore {

    /** The directory for files that are still being written. */
    private static final String TEMP_DIRECTORY = ".unfinished";

    /** Directories that are not part of the repository. */
    private static final Set<String> IGNORED_DIRECTORIES = Set.of(TEMP_DIRECTORY, "lost+found");

    private static final int READ_SLICE_BYTES = 256 << 10;

    private static final Duration MAX_WRITE_DURATION = Duration.ofDays(1);

    private final Path root;
    private final AtomicBoolean staleTempFilesDeleted = new AtomicBoolean();

    /**
     * @param root created on the first write if it does not exist
     */
    public FileBlobStore(Path root) {
        this.root = root;
    }

    @Override
    public boolean create(String name, byte[] content) {
        return create(name, BlobContent.of(content));
    }

    @Override
    public boolean create(String name, BlobContent content) {
        Path target = root.resolve(name);
        Path tempFile = root.resolve(TEMP_DIRECTORY).resolve(UUID.randomUUID().toString());
        try {
            createDirectories(target.getParent());
            createDirectories(tempFile.getParent());
            try {
                write(tempFile, content);
                deleteStaleTempFiles(tempFile);
                return linkIfAbsent(tempFile, target);
            } finally {
                Files.deleteIfExists(tempFile);
            }
        } catch (IOException e) {
            throw translateException("write", target, e);
        }
    }

    @Override
    public byte[] readAllBytes(String name) {
        Path file = root.resolve(name);
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw translateException("read", file, e);
        }
    }

    @Override
    public byte[] read(String name, long from, int length) {
        Path file = root.resolve(name);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            byte[] content = new byte[Math.clamp(channel.size() - from, 0, length)];
            for (int at = 0; at < content.length; ) {
                int read = channel.read(
                        ByteBuffer.wrap(content, at, Math.min(READ_SLICE_BYTES, content.length - at)), from + at);
                if (read < 0) {
                    return Arrays.copyOf(content, at);
                }
                at += read;
            }
            return content;
        } catch (IOException e) {
            throw translateException("read", file, e);
        }
    }

    @Override
    public InputStream open(String name, long from, int length) {
        Path file = root.resolve(name);
        try {
            return new RangeInputStream(
                    this,
                    name,
                    from,
                    length,
                    Channels.newInputStream(FileChannel.open(file).position(from)));
        } catch (IOException e) {
            throw translateException("read", file, e);
        }
    }

    @Override
    public List<BlobInfo> list(String prefix) {
        Path folder = root.resolve(prefix.substring(0, prefix.lastIndexOf('/') + 1));
        List<BlobInfo> files = new ArrayList<>();
        try {
            Files.walkFileTree(folder, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                    return IGNORED_DIRECTORIES.contains(toBlobName(directory))
                            ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    String name = toBlobName(file);
                    // NFS renames a deleted file that is still open to a hidden name.
                    if (name.startsWith(prefix) && !name.contains("/.")) {
                        files.add(new BlobInfo(name, attributes.size()));
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                    if (e instanceof NoSuchFileException) {
                        return FileVisitResult.CONTINUE;
                    }
                    throw e;
                }
            });
        } catch (IOException e) {
            throw translateException("list", folder, e);
        }
        files.sort(Comparator.comparing(BlobInfo::name));
        return files;
    }

    @Override
    public void delete(String name) {
        Path file = root.resolve(name);
        try {
            if (Files.deleteIfExists(file)) {
                syncDirectory(file.getParent());
            }
        } catch (IOException e) {
            throw translateException("delete", file, e);
        }
    }

    /** Allows the next file to be prepared while one is being written to disk. */
    @Override
    public int concurrency() {
        return 2;
    }

    @Override
    public String toString() {
        return root.toString();
    }

    /**
     * Deletes, once, the old temporary files of killed processes. Age is measured by the file system's clock, which may
     * differ from the local one.
     */
    private void deleteStaleTempFiles(Path ownFile) throws IOException {
        if (staleTempFilesDeleted.getAndSet(true)) {
            return;
        }
        Instant old = Files.getLastModifiedTime(ownFile).toInstant().minus(MAX_WRITE_DURATION);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(ownFile.getParent())) {
            for (Path file : files) {
                if (Files.getLastModifiedTime(file).toInstant().isBefore(old)) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (NoSuchFileException e) {
            staleTempFilesDeleted.set(false);
        }
    }

    private static void write(Path file, BlobContent content) throws IOException {
        AtomicFiles.createSynced(file, content.open(), PortableFiles.ownerOnlyFile(file));
    }

    /**
     * Publishes a file with a hard link, which unlike a rename never replaces an existing file. If a response is lost,
     * NFS retries the request and finds the link that it has already created.
     */
    static boolean linkIfAbsent(Path tempFile, Path target) throws IOException {
        try {
            Files.createLink(target, tempFile);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isSameFile(target, tempFile)) {
                return false;
            }
        } catch (UnsupportedOperationException | FileSystemException withoutLinks) {
            if (Files.notExists(target)) {
                Files.move(tempFile, target, StandardCopyOption.ATOMIC_MOVE);
            } else if (!Files.isSameFile(target, tempFile)) {
                return false;
            }
        }
        syncDirectory(target.getParent());
        return true;
    }

    private static void createDirectories(@Nullable Path directory) throws IOException {
        if (directory == null || Files.isDirectory(directory)) {
            return;
        }
        Path parent = directory.toAbsolutePath().getParent();
        createDirectories(parent);
        try {
            Files.createDirectory(directory, PortableFiles.ownerOnlyDirectory(directory));
            syncDirectory(parent);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw e;
            }
        }
    }

    /** Syncs a directory so that its entries survive a power failure, if the file system supports that. */
    private static void syncDirectory(@Nullable Path directory) {
        if (directory == null) {
            return;
        }
        try {
            PortableFiles.syncDirectory(directory);
        } catch (IOException notSupported) {
            // Such file systems persist directory entries on their own schedule.
            return;
        }
    }

    private String toBlobName(Path file) {
        return root.relativize(file).toString().replace('\\', '/');
    }

    static RepositoryException translateException(String verb, Path file, IOException cause) {
        String reason = cause instanceof FileSystemException other && other.getReason() != null
                ? other.getReason()
                : String.valueOf(cause.getMessage());
        String failed = "cannot " + verb + " " + file + ": ";
        return switch (cause) {
            case NoSuchFileException _ -> new RepositoryException(Reason.Missing, file + " is missing", cause);
            case AccessDeniedException _ ->
                new RepositoryException(
                        Reason.Denied,
                        failed + "permission denied; make the operator's user the owner of the directory",
                        cause);
            case DirectoryNotEmptyException _ ->
                new RepositoryException(Reason.Damaged, failed + "it is a directory", cause);
            default -> {
                String lower = reason.toLowerCase(Locale.ROOT);
                yield lower.contains("space") || lower.contains("quota exceeded")
                        ? new RepositoryException(
                                Reason.NoSpace, failed + reason + "; expand the volume, or keep fewer runs", cause)
                        : new RepositoryException(Reason.Unavailable, failed + reason, cause);
            }
        };
    }
}
