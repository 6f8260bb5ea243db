package io.davit.repository.index;

import com.google.protobuf.CodedOutputStream;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.pack.ChunkLocation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Writes lists compactly with delta encoding: the part that a value shares with its predecessor is omitted. {@link
 * DeltaListReader} reads them.
 */
public final class DeltaListWriter {

    static final int NEW_PACK_TAG = 0;
    static final int SAME_PACK_TAG = 1;
    static final int SAME_BLOCK_TAG = 2;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final CodedOutputStream out = CodedOutputStream.newInstance(bytes, 512);
    private String previousPath = "";
    private @Nullable ChunkLocation previousLocation;

    private interface IoRunnable {
        void write() throws IOException;
    }

    DeltaListWriter writePath(String next) {
        int shared = 0;
        int max = Math.min(previousPath.length(), next.length());
        while (shared < max && previousPath.charAt(shared) == next.charAt(shared)) {
            shared++;
        }
        // Do not split a surrogate pair.
        int retained = shared > 0 && Character.isHighSurrogate(next.charAt(shared - 1)) ? shared - 1 : shared;
        previousPath = next;
        return write(() -> {
            out.writeUInt32NoTag(retained);
            out.writeStringNoTag(next.substring(retained));
        });
    }

    public DeltaListWriter writeHash(ContentHash hash) {
        return write(() -> hash.write(out));
    }

    DeltaListWriter writeNumber(long number) {
        return write(() -> out.writeUInt64NoTag(number));
    }

    public DeltaListWriter writeLocation(ChunkLocation next) {
        ChunkLocation before = previousLocation;
        previousLocation = next;
        return write(() -> {
            if (before != null && before.sharesBlock(next)) {
                out.writeUInt32NoTag(SAME_BLOCK_TAG);
                out.writeSInt32NoTag(next.position() - before.position() - before.size());
            } else {
                writeBlock(before, next);
                out.writeUInt32NoTag(next.length());
                out.writeUInt32NoTag(next.position());
            }
            out.writeUInt32NoTag(next.size());
        });
    }

    private void writeBlock(@Nullable ChunkLocation before, ChunkLocation next) throws IOException {
        if (before != null && before.pack().equals(next.pack())) {
            out.writeUInt32NoTag(SAME_PACK_TAG);
            out.writeSInt32NoTag(next.offset() - before.offset() - before.length());
        } else {
            out.writeUInt32NoTag(NEW_PACK_TAG);
            out.writeFixed64NoTag(next.pack().writerId());
            out.writeUInt32NoTag(next.pack().number());
            out.writeUInt32NoTag(next.offset());
        }
    }

    /** Returns the bytes written so far, and resets the writer. */
    public byte[] drain() {
        write(out::flush);
        byte[] result = bytes.toByteArray();
        bytes.reset();
        previousPath = "";
        previousLocation = null;
        return result;
    }

    private DeltaListWriter write(IoRunnable step) {
        try {
            step.write();
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
