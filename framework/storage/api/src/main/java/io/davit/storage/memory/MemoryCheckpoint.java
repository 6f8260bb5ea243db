package io.davit.storage.memory;

import io.davit.storage.Change;
import io.davit.storage.Entry;
import io.davit.storage.StoreException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint of an in-memory store, saved as one file in a directory.
 *
 * @param baseEntries the entries that existed at the compacted revision
 * @param log every change after that revision
 */
record MemoryCheckpoint(long revision, long compactedRevision, List<Entry> baseEntries, List<Change> log) {

    private static final String FILE_NAME = "davit-memory-store";
    private static final int FORMAT_VERSION = 1;

    void write(Path directory) {
        try {
            Files.createDirectory(directory);
            try (var out = new DataOutputStream(
                    new BufferedOutputStream(Files.newOutputStream(directory.resolve(FILE_NAME))))) {
                out.writeInt(FORMAT_VERSION);
                out.writeLong(revision);
                out.writeLong(compactedRevision);
                out.writeInt(baseEntries.size());
                for (Entry entry : baseEntries) {
                    writeEntry(out, entry);
                }
                out.writeInt(log.size());
                for (Change change : log) {
                    writeChange(out, change);
                }
            }
        } catch (IOException e) {
            throw new StoreException(
                    "cannot write a checkpoint into " + directory + ": " + e
                            + "; specify a directory that does not exist yet",
                    e);
        }
    }

    static MemoryCheckpoint read(Path directory) {
        try (var in =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(directory.resolve(FILE_NAME))))) {
            int format = in.readInt();
            if (format != FORMAT_VERSION) {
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
            return new MemoryCheckpoint(revision, compacted, before, log);
        } catch (IOException e) {
            throw new StoreException(
                    directory + " does not contain a readable checkpoint of the in-memory store: " + e, e);
        }
    }

    private static void writeEntry(DataOutputStream out, Entry entry) throws IOException {
        writeBytes(out, entry.key().getBytes(StandardCharsets.UTF_8));
        writeBytes(out, entry.value());
        out.writeLong(entry.createRevision());
        out.writeLong(entry.modRevision());
    }

    private static void writeChange(DataOutputStream out, Change change) throws IOException {
        Entry entry = change.entry();
        out.writeLong(change.revision());
        writeBytes(out, change.key().getBytes(StandardCharsets.UTF_8));
        out.writeBoolean(entry != null);
        if (entry != null) {
            writeBytes(out, entry.value());
            out.writeLong(entry.createRevision());
        }
    }

    private static Change readChange(DataInputStream in, Map<String, Entry> latestByKey) throws IOException {
        long revision = in.readLong();
        String key = readString(in);
        @Nullable Entry entry = in.readBoolean() ? new Entry(key, readBytes(in), in.readLong(), revision) : null;
        @Nullable Entry previous = entry == null ? latestByKey.remove(key) : latestByKey.put(key, entry);
        return new Change(key, revision, entry, previous);
    }

    private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static byte[] readBytes(DataInputStream in) throws IOException {
        return in.readNBytes(in.readInt());
    }

    private static String readString(DataInputStream in) throws IOException {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }
}
