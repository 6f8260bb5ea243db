package io.davit.storage.memory;

import io.davit.model.file.PortableFiles;
import io.davit.storage.Change;
import io.davit.storage.Entry;
import io.davit.storage.StoreException;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Streams a checkpoint that {@link MemoryStore#open} reads. Write the number of entries at the compacted revision and those
 * entries, and then the number of later changes and those changes.
 */
public final class CheckpointWriter implements AutoCloseable {

    private interface Output {
        void write() throws IOException;
    }

    private final Path directory;
    private final CRC32C checksum = new CRC32C();
    private final DataOutputStream out;

    /** @param directory a directory that does not exist yet */
    public CheckpointWriter(Path directory, long revision, long compactedRevision) {
        this.directory = directory;
        try {
            Path file = Files.createDirectory(directory, PortableFiles.ownerOnlyDirectory(directory))
                    .resolve(MemoryCheckpoint.FILE_NAME);
            out = new DataOutputStream(
                    new CheckedOutputStream(new BufferedOutputStream(Files.newOutputStream(file)), checksum));
            out.writeInt(MemoryCheckpoint.FORMAT_VERSION);
            out.writeLong(revision);
            out.writeLong(compactedRevision);
        } catch (IOException e) {
            throw new StoreException(
                    "cannot write a checkpoint into " + directory + ": " + e
                            + "; specify a directory that does not exist yet",
                    e);
        }
    }

    public void writeCount(long count) {
        write(() -> out.writeInt(Math.toIntExact(count)));
    }

    public void writeEntry(Entry entry) {
        write(() -> {
            writeBytes(entry.key().getBytes(StandardCharsets.UTF_8));
            writeBytes(entry.value());
            out.writeLong(entry.createRevision());
            out.writeLong(entry.modRevision());
        });
    }

    public void writeChange(Change change) {
        write(() -> {
            Entry entry = change.entry();
            out.writeLong(change.revision());
            writeBytes(change.key().getBytes(StandardCharsets.UTF_8));
            out.writeBoolean(entry != null);
            if (entry != null) {
                writeBytes(entry.value());
                out.writeLong(entry.createRevision());
            }
        });
    }

    @Override
    public void close() {
        write(() -> {
            try (out) {
                out.writeLong(checksum.getValue());
            }
        });
    }

    private void writeBytes(byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private void write(Output output) {
        try {
            output.write();
        } catch (IOException e) {
            throw new StoreException("cannot write a checkpoint into " + directory + ": " + e, e);
        }
    }
}
