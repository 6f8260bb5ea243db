package io.davit.apiserver.files;

import io.davit.model.internal.PrivateDirectories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of a Davit instance: its store, its certificates and the administrator's kubeconfig.
 *
 * <p>The directory is locked while it is open. The operating system releases the lock when the process exits, even
 * after a crash.
 */
public final class DataDirectory implements AutoCloseable {

    /**
     * Includes {@code backup.key}, which disaster recovery restores before the first start, and {@code repository},
     * where {@code davit new} puts a project's libraries.
     */
    private static final Set<String> IGNORED_ENTRIES =
            Set.of("lock", "lost+found", "kubeconfig", "pki.new", "backup.key", "repository");

    private final Path path;
    private final FileChannel lockFile;

    private DataDirectory(Path path, FileChannel lockFile) {
        this.path = path;
        this.lockFile = lockFile;
    }

    /**
     * Opens the directory, creating it if necessary, and makes it private to this user.
     *
     * @param optionName the flag or property that specified it, for error messages
     * @throws UnusableFileException if it is in use, or is not a Davit data directory
     */
    public static DataDirectory open(Path requested, String optionName) {
        Path path = requested.toAbsolutePath().normalize();
        try {
            PrivateDirectories.createIfAbsent(path);
            requireEmptyOrDataDirectory(path, optionName);
            PrivateDirectories.restrict(path);
            return new DataDirectory(path, lock(path, optionName));
        } catch (IOException e) {
            throw new UnusableFileException("cannot use the data directory " + path + ": " + describeError(e), e);
        }
    }

    public Path storeDirectory() {
        return path.resolve("store");
    }

    public Path pkiDirectory() {
        return path.resolve("pki");
    }

    public Path kubeconfigFile() {
        return path.resolve("kubeconfig");
    }

    @Override
    public void close() {
        try {
            lockFile.close();
        } catch (IOException e) {
            throw new UnusableFileException("cannot release the data directory " + path + ": " + describeError(e), e);
        }
    }

    private static void requireEmptyOrDataDirectory(Path path, String optionName) throws IOException {
        try (Stream<Path> content = Files.list(path)) {
            List<String> names =
                    content.map(file -> file.getFileName().toString()).sorted().toList();
            boolean isDataDirectory = names.contains("store") || names.contains("pki");
            Optional<String> unexpectedEntry = names.stream()
                    .filter(name -> !IGNORED_ENTRIES.contains(name))
                    .filter(name -> !(name.equals("backups") && names.contains("backup.key")))
                    .findFirst();
            if (!isDataDirectory && unexpectedEntry.isPresent()) {
                throw new UnusableFileException(path + " is not a Davit data directory and not empty (it has "
                        + unexpectedEntry.get() + "): choose another with " + optionName);
            }
        }
    }

    private static FileChannel lock(Path path, String optionName) throws IOException {
        FileChannel channel = FileChannel.open(
                path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        FileLock lock = tryLock(channel);
        if (lock == null) {
            String owner = describeLockOwner(channel);
            channel.close();
            throw new UnusableFileException("the data directory " + path + " is in use by another Davit" + owner
                    + ": stop that one, or choose another directory with " + optionName);
        }
        channel.truncate(0);
        channel.write(
                ByteBuffer.wrap(String.valueOf(ProcessHandle.current().pid()).getBytes(StandardCharsets.US_ASCII)), 0);
        return channel;
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException heldByThisProcess) {
            return null;
        }
    }

    private static String describeLockOwner(FileChannel channel) throws IOException {
        ByteBuffer text = ByteBuffer.allocate(20);
        channel.read(text, 0);
        String pid = new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII);
        return pid.isBlank() ? "" : " (process " + pid.strip() + ")";
    }

    /** Returns a readable description of an I/O error. */
    public static String describeError(IOException e) {
        return switch (e) {
            case AccessDeniedException denied -> "permission denied on " + denied.getFile();
            case FileAlreadyExistsException file -> file.getFile() + " is a file";
            case FileSystemException other
            when other.getReason() != null -> other.getReason() + " (" + other.getFile() + ")";
            default -> String.valueOf(e.getMessage());
        };
    }
}
