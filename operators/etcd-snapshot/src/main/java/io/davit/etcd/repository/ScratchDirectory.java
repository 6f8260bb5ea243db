package io.davit.etcd.repository;

import io.davit.storage.Archive;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A private temporary directory that is deleted on close. Creating one also deletes those of killed processes, because
 * they contain every Secret.
 */
final class ScratchDirectory implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ScratchDirectory.class);
    private static final String DIRECTORY_PREFIX = "davit-etcd-snapshot-";
    private static final String LOCK_FILE = "lock";

    /** This process's directories. Even probing their lock files would release the locks. */
    private static final Set<Path> ACTIVE_DIRECTORIES = ConcurrentHashMap.newKeySet();

    private final Path path;

    /** Held while the directory is in use. The operating system releases it when the process exits for any reason. */
    private final FileChannel lock;

    private ScratchDirectory(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /**
     * @param parent needs space for a snapshot and for the database that is restored from it
     */
    static ScratchDirectory create(Path parent) throws IOException {
        Files.createDirectories(parent);
        deleteLeftovers(parent);
        Path path = Files.createTempDirectory(parent, DIRECTORY_PREFIX);
        ACTIVE_DIRECTORIES.add(path);
        Path unlocked = path.resolve("new");
        FileChannel lock = FileChannel.open(unlocked, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        lock.lock();
        Files.move(unlocked, path.resolve(LOCK_FILE)); // Other processes consider the directory only from now on.
        return new ScratchDirectory(path, lock);
    }

    private static void deleteLeftovers(Path parent) throws IOException {
        try (DirectoryStream<Path> found = Files.newDirectoryStream(parent, DIRECTORY_PREFIX + "*")) {
            for (Path directory : found) {
                if (!ACTIVE_DIRECTORIES.contains(directory) && isAbandoned(directory.resolve(LOCK_FILE))) {
                    LOG.info("Deleting {}, which a killed process left behind", directory);
                    Archive.delete(directory);
                }
            }
        }
    }

    private static boolean isAbandoned(Path lock) {
        if (!Files.isWritable(lock)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE);
                FileLock free = channel.tryLock()) {
            return free != null;
        } catch (IOException e) {
            return false; // deleted concurrently
        }
    }

    Path resolve(String name) {
        return path.resolve(name);
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            Archive.delete(path);
        } finally {
            ACTIVE_DIRECTORIES.remove(path);
        }
    }
}
