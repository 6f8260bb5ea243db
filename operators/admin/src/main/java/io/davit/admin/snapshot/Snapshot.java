package io.davit.admin.snapshot;

import io.davit.apiserver.files.DataDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/** A snapshot of all of a cluster's keys, including some history. */
public sealed interface Snapshot extends AutoCloseable permits EtcdFileSnapshot, EmbeddedStoreSnapshot {

    /**
     * Opens an etcd snapshot file, a directory written by {@code davit snapshot save}, or the data directory of a
     * stopped server.
     *
     * @throws SnapshotException if the path is none of these
     */
    static Snapshot open(Path path) {
        if (Files.notExists(path)) {
            throw new SnapshotException(path + " does not exist");
        }
        try {
            if (Files.isDirectory(path)) {
                return EmbeddedStoreSnapshot.openDirectory(path);
            }
            return isArchive(path) ? EmbeddedStoreSnapshot.unpack(path) : EtcdFileSnapshot.open(path);
        } catch (IOException e) {
            throw new SnapshotException("cannot read " + path + ": " + DataDirectory.describeError(e), e);
        }
    }

    /** Returns the latest revision. */
    long revision();

    /** Returns one message per problem found; empty if the snapshot is intact. */
    List<String> verify();

    /**
     * Returns the matching keys in order, with their values at a revision.
     *
     * @param revision 0 for the latest
     * @throws SnapshotException if the snapshot does not contain the revision
     */
    List<StoredValue> listValues(Predicate<String> keyFilter, long revision);

    @Override
    void close();

    /** Returns whether the file is a zip archive, the single-file form of a Davit snapshot. */
    private static boolean isArchive(Path file) throws IOException {
        byte[] zip = {'P', 'K', 3, 4};
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(zip.length), zip);
        }
    }
}
