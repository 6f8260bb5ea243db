package io.davit.storage.memory;

import io.davit.storage.Change;
import io.davit.storage.Entry;
import io.davit.storage.StoreException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint of an in-memory store, saved as one file in a directory.
 *
 * @param baseEntries the entries that existed at the compacted revision
 * @param log every change after that revision
 */
record MemoryCheckpoint(long revision, long compactedRevision, List<Entry> baseEntries, List<Change> log) {

    static final String FILE_NAME = "davit-memory-store";

    /** Format 1 has no checksum. */
    static final int FORMAT_VERSION = 2;

    void write(Path directory) {
        try (CheckpointWriter writer = new CheckpointWriter(directory, revision, compactedRevision)) {
            writer.writeCount(baseEntries.size());
            baseEntries.forEach(writer::writeEntry);
            writer.writeCount(log.size());
            log.forEach(writer::writeChange);
        }
    }

    static MemoryCheckpoint read(Path directory) {
        CRC32C checksum = new CRC32C();
        try (var in = new DataInputStream(new CheckedInputStream(
                new BufferedInputStream(Files.newInputStream(directory.resolve(FILE_NAME))), checksum))) {
            int format = in.readInt();
            if (format < 1 || format > FORMAT_VERSION) {
                throw new StoreException(
                        directory + " has format " + format + "; this version reads format " + FORMAT_VERSION);
            }
            long revision = in.readLong();
            long compacted = in.readLong();
            Map<String, Entry> latestByKey = new HashMap<>();
            List<Entry> before = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                Entry entry = new Entry(readString(in), readBytes(in), in.readLong(), in.readLong());
                latestByKey.put(entry.key(), entry);
                before.add(entry);
            }
            List<Change> log = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                log.add(readChange(in, latestByKey));
            }
            if (format > 1 && checksum.getValue() != in.readLong()) {
                throw new IOException("the checksum does not match");
            }
            return new MemoryCheckpoint(revision, compacted, before, log);
        } catch (IOException | IllegalArgumentException e) {
            throw new StoreException(directory + " does not contain a readable checkpoint: " + e, e);
        }
    }

    private static Change readChange(DataInputStream in, Map<String, Entry> latestByKey) throws IOException {
        long revision = in.readLong();
        String key = readString(in);
        @Nullable Entry entry = in.readBoolean() ? new Entry(key, readBytes(in), in.readLong(), revision) : null;
        @Nullable Entry previous = entry == null ? latestByKey.remove(key) : latestByKey.put(key, entry);
        return new Change(key, revision, entry, previous);
    }

    private static byte[] readBytes(DataInputStream in) throws IOException {
        return in.readNBytes(in.readInt());
    }

    private static String readString(DataInputStream in) throws IOException {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }
}
