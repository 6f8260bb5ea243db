package io.davit.admin.snapshot;

import io.davit.storage.Archive;
import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.FutureRevisionException;
import io.davit.storage.Page;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.embedded.EmbeddedStore;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A snapshot of Davit's embedded store or of its store in PostgreSQL, opened in the same way as by a server. */
final class EmbeddedStoreSnapshot implements Snapshot {

    /** The file that identifies a directory as a Davit store. */
    private static final String FORMAT_FILE = "format";

    private static final int PAGE_SIZE = 500;

    private final Path path;
    private final Store store;

    /** A temporary directory that is deleted when the snapshot is closed. */
    private final @Nullable Path temporaryDirectory;

    private EmbeddedStoreSnapshot(Path path, Store store, @Nullable Path temporaryDirectory) {
        this.path = path;
        this.store = store;
        this.temporaryDirectory = temporaryDirectory;
    }

    static EmbeddedStoreSnapshot openDirectory(Path directory) {
        for (Path location : List.of(directory, directory.resolve("store"))) {
            if (isStore(location)) {
                return new EmbeddedStoreSnapshot(directory, open(location), null);
            }
        }
        throw new SnapshotException(directory + " is neither a Davit snapshot nor a Davit data directory");
    }

    static EmbeddedStoreSnapshot unpack(Path archive) throws IOException {
        Path location = Files.createTempDirectory("davit-snapshot-");
        try (InputStream in = Files.newInputStream(archive)) {
            Archive.read(in, location);
            if (!isStore(location)) {
                throw new SnapshotException(archive + " is an archive, but not a Davit snapshot");
            }
            return new EmbeddedStoreSnapshot(archive, open(location), location);
        } catch (IOException | RuntimeException e) {
            Archive.delete(location);
            throw e;
        }
    }

    private static boolean isStore(Path directory) {
        return Files.exists(directory.resolve(FORMAT_FILE)) || MemoryStore.isCheckpoint(directory);
    }

    private static Store open(Path directory) {
        return MemoryStore.isCheckpoint(directory) ? MemoryStore.open(directory) : EmbeddedStore.open(directory);
    }

    @Override
    public long revision() {
        return store.revision();
    }

    /** Opening has already checked for missing data; reading everything verifies all block checksums. */
    @Override
    public List<String> verify() {
        try {
            forEachEntry(0, entry -> {});
            return List.of();
        } catch (StoreException e) {
            return List.of(path + " is corrupt: " + e.getMessage());
        }
    }

    @Override
    public List<StoredValue> listValues(Predicate<String> keyFilter, long revision) {
        List<StoredValue> values = new ArrayList<>();
        try {
            forEachEntry(revision, entry -> {
                if (keyFilter.test(entry.key())) {
                    values.add(new StoredValue(
                            entry.key(),
                            entry.modRevision(),
                            entry.value().length,
                            () -> readValue(entry.key(), revision)));
                }
            });
        } catch (CompactedException | FutureRevisionException e) {
            throw new SnapshotException(path + ": " + e.getMessage(), e);
        }
        return values;
    }

    @Override
    public void close() {
        store.close();
        if (temporaryDirectory != null) {
            try {
                Archive.delete(temporaryDirectory);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void forEachEntry(long revision, Consumer<Entry> each) {
        @Nullable String last = null;
        Page page;
        do {
            page = store.list("", last, PAGE_SIZE, revision);
            page.entries().forEach(each);
            last = page.entries().isEmpty() ? last : page.entries().getLast().key();
        } while (page.more());
    }

    private byte[] readValue(String key, long revision) {
        return (revision == 0 ? store.get(key) : store.get(key, revision))
                .orElseThrow(() -> new SnapshotException(key + " is missing from " + path))
                .value();
    }
}
