package io.davit.storage.embedded;

import io.davit.model.file.PortableFiles;
import io.davit.model.internal.AtomicFiles;
import io.davit.model.internal.PrivateDirectories;
import io.davit.storage.Archive;
import io.davit.storage.StoreException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The data directory of a store, locked by this process.
 *
 * <pre>
 * format    "davit-store 1": identifies the directory and its format version; written first
 * lock      locked by the process that uses the directory
 * newest    see {@link DurabilityMarker}; written once the database exists, so without it no write was ever acknowledged
 * db/       the database
 * damaged-N, replaced-N   earlier databases that {@link StoreRecovery} and {@link SnapshotRestorer} have set aside
 * </pre>
 */
final class DataDirectory implements AutoCloseable {

    static final int FORMAT_VERSION = 1;

    /** The name prefix of temporary directories. */
    static final String TEMP_PREFIX = "unfinished";

    private static final String FORMAT_PREFIX = "davit-store ";
    private static final Set<String> IGNORED_ENTRIES = Set.of("lost+found", "lock", "format.new");

    /* The operating system's lock is the process's: a second open in this process would get it too, and lose it for both when it closes. */
    private static final Set<Path> LOCKED_DIRECTORIES = ConcurrentHashMap.newKeySet();

    private final Path path;
    private final FileChannel lockChannel;

    private DataDirectory(Path path, FileChannel lockChannel) {
        this.path = path;
        this.lockChannel = lockChannel;
    }

    /**
     * Creates the directory if it is missing, makes it private to this user, and locks it.
     *
     * @throws StoreException if it cannot be created or written to, belongs to another program, has a newer format, or
     *     is in use
     */
    static DataDirectory acquire(Path directory) {
        Path path = ensureExists(directory);
        if (!LOCKED_DIRECTORIES.add(path)) {
            throw inUseError(path);
        }
        FileChannel lock = null;
        try {
            rejectNonDavitDirectory(path);
            PrivateDirectories.restrict(path);
            lock = FileChannel.open(path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock held = lock.tryLock();
            if (held == null) {
                throw inUseError(path);
            }
            if (Files.notExists(path.resolve("format"))) {
                writeFormat(path);
            }
            removeTempDirectories(path);
            return new DataDirectory(path, lock);
        } catch (IOException | StoreException e) {
            LOCKED_DIRECTORIES.remove(path);
            closeAndSuppress(lock, e);
            throw e instanceof IOException io ? unusableError(path, io) : (StoreException) e;
        }
    }

    Path databaseDirectory() {
        return path.resolve("db");
    }

    Path markerFile() {
        return path.resolve("newest");
    }

    Path path() {
        return path;
    }

    /**
     * Returns whether the database still has to be initialized, which is the case only while the marker file is missing
     * and therefore no write was acknowledged.
     *
     * @throws StoreException if both the marker and {@code db/CURRENT} are missing from a database that has content,
     *     which indicates corruption
     */
    boolean isNew() {
        if (Files.exists(markerFile())) {
            return false;
        }
        if (Files.exists(databaseDirectory().resolve("CURRENT")) || !hasSstFiles()) {
            return true;
        }
        throw new DamagedException("the data in " + path + " is damaged: newest and db/CURRENT are missing");
    }

    /** Syncs the directory's entries to disk. */
    void sync() throws IOException {
        PortableFiles.syncDirectory(path);
    }

    /** Turns a directory that contains a complete database into a valid data directory. */
    static void markInitialized(Path path) throws IOException {
        writeFormat(path);
        PortableFiles.syncDirectory(path);
    }

    @Override
    public void close() {
        try {
            lockChannel.close();
        } catch (IOException e) {
            throw new StoreException("cannot unlock " + path + ": " + e, e);
        } finally {
            LOCKED_DIRECTORIES.remove(path);
        }
    }

    static StoreException unusableError(Path path, IOException e) {
        return new StoreException(
                "cannot use " + path + " for data: " + describeFailure(e)
                        + "; specify a directory that this user can write to",
                e);
    }

    private static Path ensureExists(Path directory) {
        try {
            PrivateDirectories.createIfAbsent(directory);
            return directory.toRealPath();
        } catch (FileAlreadyExistsException e) {
            throw new StoreException("cannot use " + directory + " for data: it is a file; specify a directory", e);
        } catch (IOException e) {
            throw new StoreException(
                    "cannot create " + directory + ": " + describeFailure(e)
                            + "; specify a directory that this user can write to",
                    e);
        }
    }

    private static void rejectNonDavitDirectory(Path path) throws IOException {
        Path format = path.resolve("format");
        if (Files.exists(format)) {
            rejectOtherFormats(path, Files.readString(format).strip());
            return;
        }
        try (Stream<Path> content = Files.list(path)) {
            List<String> others = content.map(file -> file.getFileName().toString())
                    .filter(name -> !IGNORED_ENTRIES.contains(name))
                    .sorted()
                    .toList();
            if (!others.isEmpty()) {
                throw new StoreException(path + " is not a Davit data directory and not empty (it contains "
                        + others.getFirst() + "); specify an empty directory");
            }
        }
    }

    private static void removeTempDirectories(Path path) throws IOException {
        try (DirectoryStream<Path> tempDirectories = Files.newDirectoryStream(path, TEMP_PREFIX + "*")) {
            for (Path each : tempDirectories) {
                Archive.delete(each);
            }
        }
    }

    private static void rejectOtherFormats(Path path, String found) {
        if (!found.matches(FORMAT_PREFIX + "\\d{1,9}")) {
            throw new StoreException(
                    path
                            + " is not a Davit data directory: its 'format' file was not written by Davit; specify another directory");
        }
        int format = Integer.parseInt(found.substring(FORMAT_PREFIX.length()));
        if (format != FORMAT_VERSION) {
            throw new StoreException(
                    path + " has data of format " + format + ", but this version of Davit reads format "
                            + FORMAT_VERSION + "; use the version that wrote it, or a newer one");
        }
    }

    private static void writeFormat(Path path) throws IOException {
        AtomicFiles.replaceSynced(path.resolve("format"), FORMAT_PREFIX + FORMAT_VERSION + "\n");
        PortableFiles.syncDirectory(path);
    }

    private boolean hasSstFiles() {
        if (Files.notExists(databaseDirectory())) {
            return false;
        }
        try (Stream<Path> files = Files.list(databaseDirectory())) {
            return files.map(Path::toString).anyMatch(name -> name.endsWith(".sst"));
        } catch (IOException e) {
            throw unusableError(path, e);
        }
    }

    private static StoreException inUseError(Path path) {
        return new StoreException(path + " is in use by another Davit process; stop it, or specify another directory");
    }

    private static String describeFailure(IOException e) {
        return switch (e) {
            case AccessDeniedException denied -> "permission denied for " + denied.getFile();
            case FileAlreadyExistsException exists -> exists.getFile() + " is a file";
            case FileSystemException other when other.getReason() != null -> other.getFile() + ": " + other.getReason();
            default -> e.toString();
        };
    }

    private static void closeAndSuppress(@org.jspecify.annotations.Nullable FileChannel lock, Exception cause) {
        if (lock == null) {
            return;
        }
        try {
            lock.close();
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }
}
