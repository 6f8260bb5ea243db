package io.davit.storage.etcd.connection;

import io.davit.model.file.PortableFiles;
import io.davit.model.internal.AtomicFiles;
import io.davit.storage.StoreException;
import io.etcd.jetcd.api.SnapshotResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.Set;
import java.util.function.LongConsumer;

/** Saves the response stream of etcd's {@code Snapshot} call to a file, as {@code etcdctl snapshot save} does. */
public final class SnapshotDownload {

    /** Checks the downloaded file before it gets its final name, and throws to reject it. */
    public interface Verifier {
        void verify(Path file) throws IOException;
    }

    private SnapshotDownload() {}

    /**
     * Writes the file atomically, synced to disk and readable only by its owner.
     *
     * @param progress receives the number of bytes written so far
     * @throws StoreException if the stream ends early
     */
    public static void save(Iterator<SnapshotResponse> responses, Path file, LongConsumer progress, Verifier verifier)
            throws IOException {
        AtomicFiles.replace(file, file.resolveSibling(file.getFileName() + ".part"), part -> {
            boolean complete = download(responses, part, progress);
            verifier.verify(part);
            if (!complete) {
                throw new StoreException("the etcd snapshot is truncated: try again");
            }
        });
    }

    /** Returns whether the stream had the whole snapshot. */
    private static boolean download(Iterator<SnapshotResponse> responses, Path part, LongConsumer progress)
            throws IOException {
        Files.deleteIfExists(part);
        try (FileChannel channel = FileChannel.open(
                part,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PortableFiles.ownerOnlyFile(part))) {
            OutputStream out = Channels.newOutputStream(channel);
            boolean complete = false;
            while (responses.hasNext()) {
                SnapshotResponse response = responses.next();
                response.getBlob().writeTo(out);
                complete = response.getRemainingBytes() == 0;
                progress.accept(channel.position());
            }
            channel.force(true);
            return complete;
        }
    }
}
