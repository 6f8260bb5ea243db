package io.davit.etcd.copy;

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
 * A directory that only we can read, and that is gone afterwards. What a process has left that was killed goes when the next one is made: it has
 * every Secret.
 */
final class ScratchDirectory implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ScratchDirectory.class);
    private static final String PREFIX = "davit-etcd-snapshot-";
    private static final String LOCK = "lock";

    /** Those of this process. Even to look at their locks would give them back. */
    private static final Set<Path> OURS = ConcurrentHashMap.newKeySet();

    private final Path path;

    /** Held for as long as the directory is in use: the system gives it back when the process ends, however that is. */
    private final FileChannel lock;

    private ScratchDirectory(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /** @param parent needs room for a snapshot and for the database that is made from it */
    static ScratchDirectory in(Path parent) throws IOException {
        Files.createDirectories(parent);
        deleteLeftovers(parent);
        Path path = Files.createTempDirectory(parent, PREFIX);
        OURS.add(path);
        Path unlocked = path.resolve("new");
        FileChannel lock = FileChannel.open(unlocked, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        lock.lock();
        Files.move(unlocked, path.resolve(LOCK)); // others look at it only now
        return new ScratchDirectory(path, lock);
    }

    private static void deleteLeftovers(Path parent) throws IOException {
        try (DirectoryStream<Path> found = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (Path directory : found) {
                if (!OURS.contains(directory) && isLeft(directory.resolve(LOCK))) {
                    LOG.info("Deleting {}, which a killed process left behind", directory);
                    Archive.delete(directory);
                }
            }
        }
    }

    private static boolean isLeft(Path lock) {
        if (!Files.isWritable(lock)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE);
                FileLock free = channel.tryLock()) {
            return free != null;
        } catch (IOException e) {
            return false; // gone meanwhile
        }
    }

    Path file(String name) {
        return path.resolve(name);
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            Archive.delete(path);
        } finally {
            OURS.remove(path);
        }
    }
}
