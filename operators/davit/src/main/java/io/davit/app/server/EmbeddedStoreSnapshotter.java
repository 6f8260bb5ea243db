package io.davit.app.server;

import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcd.member.KeyValueHash;
import io.davit.etcd.repository.EmbeddedStoreSource;
import io.davit.storage.Archive;
import io.davit.storage.Entry;
import io.davit.storage.Page;
import io.davit.storage.StoreException;
import io.davit.storage.embedded.EmbeddedStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Exposes the embedded store to the snapshot operator for scheduled snapshots. */
record EmbeddedStoreSnapshotter(EmbeddedStore store) implements EmbeddedStoreSource {

    private static final int PAGE_SIZE = 500;

    @Override
    public void save(OutputStream out) throws IOException {
        store.checkpoint(out);
    }

    @Override
    public KeyValueHash readAndHash(InputStream saved, Path directory) throws IOException {
        try {
            Archive.read(saved, directory);
            try (EmbeddedStore copy = EmbeddedStore.open(directory)) {
                return new KeyValueHash(copy.revision(), 0, computeHash(copy));
            }
        } catch (StoreException e) {
            throw new EtcdException(Reason.Damaged, String.valueOf(e.getMessage()), e);
        } finally {
            Archive.delete(directory);
        }
    }

    /** Returns a hash of all keys with their values and revisions. */
    private static int computeHash(EmbeddedStore copy) {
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
                last = entry.key();
            }
        } while (page.more());
        return (int) hash.getValue();
    }
}
