package io.davit.etcd.repository;

import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcd.member.KeyValueHash;
import io.davit.storage.Archive;
import io.davit.storage.CheckpointStore;
import io.davit.storage.Entry;
import io.davit.storage.Page;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Exposes the embedded store to the snapshot operator for scheduled snapshots. */
public record EmbeddedStoreSnapshotter(CheckpointStore store) implements EmbeddedStoreSource {

    private static final int PAGE_SIZE = 500;
    private static final String EVENTS_PREFIX = "/registry/events/";

    @Override
    public void save(OutputStream out) throws IOException {
        store.checkpoint(out);
    }

    @Override
    public EmbeddedStoreSource.Summary readAndHash(InputStream saved, Path directory) throws IOException {
        try {
            Archive.read(saved, directory);
            try (Store copy = store.openCheckpoint(directory)) {
                return summarize(copy);
            }
        } catch (StoreException e) {
            throw new EtcdException(Reason.Damaged, String.valueOf(e.getMessage()), e);
        } finally {
            Archive.delete(directory);
        }
    }

    /** The hash covers all keys with their values and revisions. */
    private static EmbeddedStoreSource.Summary summarize(Store copy) {
        long dataBytes = 0;
        CRC32C hash = new CRC32C();
        @Nullable String last = null;
        Page page;
        do {
            page = copy.list("", last, PAGE_SIZE, 0);
            for (Entry entry : page.entries()) {
                hash.update(entry.key().getBytes(StandardCharsets.UTF_8));
                hash.update(ByteBuffer.allocate(Long.BYTES)
                        .putLong(entry.modRevision())
                        .flip());
                hash.update(entry.value());
                dataBytes += entry.key().startsWith(EVENTS_PREFIX) ? 0 : entry.value().length;
                last = entry.key();
            }
        } while (page.more());
        return new EmbeddedStoreSource.Summary(new KeyValueHash(copy.revision(), 0, (int) hash.getValue()), dataBytes);
    }
}
