package io.davit.repository.blobstore;

import io.davit.repository.transfer.BulkInputStream;
import io.davit.repository.transfer.HeapBudget;
import io.davit.repository.transfer.Parallel;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/** The content of a new file, in memory or on disk. It can be read repeatedly, by one thread at a time. */
public final class BlobContent {

    /** The total size of the content that is copied into memory at a time, for stores that cannot stream it. */
    public static final int MEMORY_LIMIT_BYTES = Math.max(26 << 20, HeapBudget.maxItemsInHeapFraction(6, 1, 512 << 20));

    private static final Semaphore MEMORY_PERMITS = new Semaphore(MEMORY_LIMIT_BYTES, true);

    /** The JDK copies each read of a file through a native buffer of the same size. */
    private static final int BUFFER_SIZE = 64 << 10;

    private interface RandomAccessSource {
        void read(int from, byte[] destination, int offset, int length) throws IOException;
    }

    private final int size;
    private final RandomAccessSource source;

    private BlobContent(int size, RandomAccessSource source) {
        this.size = size;
        this.source = source;
    }

    public static BlobContent of(byte[] bytes) {
        return new BlobContent(
                bytes.length,
                (from, destination, offset, length) -> System.arraycopy(bytes, from, destination, offset, length));
    }

    /** @param file must stay open and unchanged while the content is in use */
    public static BlobContent of(RandomAccessFile file) throws IOException {
        return new BlobContent(Math.toIntExact(file.length()), (from, destination, offset, length) -> {
            file.seek(from);
            for (int done = 0; done < length; done += BUFFER_SIZE) {
                file.readFully(destination, offset + done, Math.min(BUFFER_SIZE, length - done));
            }
        });
    }

    public int size() {
        return size;
    }

    /** Returns fewer bytes if the content ends within the range. */
    public byte[] read(int from, int length) {
        byte[] range = new byte[Math.min(length, size - from)];
        try {
            source.read(from, range, 0, range.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return range;
    }

    /** Returns a stream that need not be closed. */
    InputStream open() {
        return new BufferedInputStream(
                new BulkInputStream() {
                    private int position;

                    @Override
                    protected int readSome(byte[] destination, int offset, int length) throws IOException {
                        int count = Math.min(length, size - position);
                        source.read(position, destination, offset, count);
                        position += count;
                        return count == 0 ? -1 : count;
                    }
                },
                Math.clamp(size, 1, BUFFER_SIZE));
    }

    /** Passes a copy to an upload once there is memory for it, and returns the upload's result. */
    boolean uploadFromMemory(Predicate<byte[]> upload) {
        int permits = Math.min(size, MEMORY_LIMIT_BYTES);
        try {
            MEMORY_PERMITS.acquire(permits);
        } catch (InterruptedException e) {
            throw Parallel.interruptedException(e);
        }
        try {
            return upload.test(read(0, size));
        } finally {
            MEMORY_PERMITS.release(permits);
        }
    }

    /** Returns the checksum with which a server rejects an upload that was corrupted in transit. */
    byte[] md5() {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            open().transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return digest.digest();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Returns whether an existing file has this content, which means that an attempt whose response was lost created
     * it. No two writers produce the same content.
     */
    boolean matchesStoredBlob(BlobStore store, String name) {
        try (InputStream stored = store.open(name, 0, size + 1)) {
            for (int at = 0; at <= size; at += BUFFER_SIZE) {
                if (!Arrays.equals(stored.readNBytes(BUFFER_SIZE), read(at, BUFFER_SIZE))) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
