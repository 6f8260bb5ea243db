package io.davit.repository.restic.format;

import io.davit.repository.chunk.ContentHash;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Iterator;

/** A file in {@code data/}: encrypted blobs, an encrypted header that lists them, and the length of that header. */
public final class PackFile {

    private static final int TREE_FLAG = 1;
    private static final int COMPRESSED_FLAG = 2;
    private static final int MAX_ENTRY_SIZE = 41;
    private static final int MAX_HEADER_SIZE = (16 << 20) + 64;

    /** Reads a range of a pack. */
    public interface RangeReader {
        byte[] read(int from, int length);
    }

    private final ByteArrayOutputStream blobs = new ByteArrayOutputStream();
    private final ByteArrayOutputStream header = new ByteArrayOutputStream();

    /** Appends a blob as another pack stores it. */
    public void add(Blob blob, byte[] stored) {
        boolean compressed = blob.uncompressedLength() > 0;
        ByteBuffer entry = wrapLittleEndian(new byte[MAX_ENTRY_SIZE])
                .put((byte) ((blob.isTree() ? TREE_FLAG : 0) | (compressed ? COMPRESSED_FLAG : 0)))
                .putInt(stored.length);
        if (compressed) {
            entry.putInt(blob.uncompressedLength());
        }
        entry.put(blob.id().bytes());
        header.write(entry.array(), 0, entry.position());
        blobs.writeBytes(stored);
    }

    public int size() {
        return blobs.size();
    }

    /** Returns the file, and starts an empty one. */
    public byte[] finish(ResticKey key) {
        byte[] sealed = key.encrypt(header.toByteArray());
        blobs.writeBytes(sealed);
        blobs.writeBytes(
                wrapLittleEndian(new byte[Integer.BYTES]).putInt(sealed.length).array());
        byte[] file = blobs.toByteArray();
        blobs.reset();
        header.reset();
        return file;
    }

    /** Reads and validates the header of a pack, and returns its blobs in order. */
    public static Iterable<Blob> readHeader(ResticKey key, long size, RangeReader pack) {
        int end = (int) size - Integer.BYTES;
        byte[] trailer = end < 0 ? new byte[0] : pack.read(end, Integer.BYTES);
        int length = trailer.length == Integer.BYTES ? wrapLittleEndian(trailer).getInt() : 0;
        if (length <= 0 || length > Math.min(end, MAX_HEADER_SIZE)) {
            throw new FormatException("it has no header");
        }
        byte[] entries = key.decrypt(pack.read(end - length, length));
        Iterable<Blob> blobs = () -> new HeaderIterator(wrapLittleEndian(entries));
        long total = 0;
        for (Blob blob : blobs) {
            total += blob.length();
        }
        if (total != end - length) {
            throw new FormatException("its header does not match its size");
        }
        return blobs;
    }

    private static ByteBuffer wrapLittleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static final class HeaderIterator implements Iterator<Blob> {

        private final ByteBuffer header;
        private int offset;

        HeaderIterator(ByteBuffer header) {
            this.header = header;
        }

        @Override
        public boolean hasNext() {
            return header.hasRemaining();
        }

        @Override
        public Blob next() {
            int type = header.get(header.position()) & 0xff;
            boolean compressed = (type & COMPRESSED_FLAG) != 0;
            if (type > (TREE_FLAG | COMPRESSED_FLAG)
                    || header.remaining() < MAX_ENTRY_SIZE - (compressed ? 0 : Integer.BYTES)) {
                throw new FormatException("its header is invalid");
            }
            int length = header.position(header.position() + 1).getInt();
            int uncompressed = compressed ? header.getInt() : 0;
            Blob blob = new Blob(ContentHash.read(header), (type & TREE_FLAG) != 0, offset, length, uncompressed);
            offset += length;
            return blob;
        }
    }
}
