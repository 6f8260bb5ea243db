package io.davit.repository.index;

import com.google.protobuf.CodedInputStream;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.pack.ChunkLocation;
import io.davit.repository.pack.PackId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Reads what a {@link DeltaListWriter} wrote, in the same order. */
public final class DeltaListReader {

    private static final int BUFFER_SIZE = 4096;

    private final CodedInputStream in;
    private String previousPath = "";
    private @Nullable ChunkLocation previousLocation;

    private interface IoSupplier<T> {
        T read() throws IOException;
    }

    DeltaListReader(InputStream in) {
        this.in = CodedInputStream.newInstance(in, BUFFER_SIZE);
        // Use the largest possible size limit, 2 GiB.
        this.in.setSizeLimit(Integer.MAX_VALUE);
    }

    public DeltaListReader(byte[] bytes) {
        this(new ByteArrayInputStream(bytes));
    }

    boolean isAtEnd() {
        return read(() -> {
            in.resetSizeCounter();
            return in.isAtEnd();
        });
    }

    String readPath() {
        return read(() -> {
            previousPath = previousPath.substring(0, in.readUInt32()) + in.readString();
            return previousPath;
        });
    }

    ContentHash readHash() {
        return read(() -> ContentHash.read(in));
    }

    long readNumber() {
        return read(in::readUInt64);
    }

    public ChunkLocation readLocation() {
        return read(() -> {
            ChunkLocation next = decodeLocation();
            previousLocation = next;
            return next;
        });
    }

    private ChunkLocation decodeLocation() throws IOException {
        int kind = in.readUInt32();
        if (kind == DeltaListWriter.NEW_PACK_TAG) {
            PackId pack = new PackId(in.readFixed64(), in.readUInt32());
            return new ChunkLocation(pack, in.readUInt32(), in.readUInt32(), in.readUInt32(), in.readUInt32());
        }
        ChunkLocation before = previousLocation;
        if (before == null) {
            throw new IOException("the first chunk location is relative to a missing predecessor");
        }
        if (kind == DeltaListWriter.SAME_PACK_TAG) {
            int offset = before.offset() + before.length() + in.readSInt32();
            return new ChunkLocation(before.pack(), offset, in.readUInt32(), in.readUInt32(), in.readUInt32());
        }
        int position = before.position() + before.size() + in.readSInt32();
        return new ChunkLocation(before.pack(), before.offset(), before.length(), position, in.readUInt32());
    }

    private static <T> T read(IoSupplier<T> step) {
        try {
            return step.read();
        } catch (IOException | StringIndexOutOfBoundsException e) {
            throw new RepositoryException(
                    Reason.Damaged,
                    "this version cannot read the run's index (" + e.getMessage() + "); upgrade Davit",
                    e);
        }
    }
}
