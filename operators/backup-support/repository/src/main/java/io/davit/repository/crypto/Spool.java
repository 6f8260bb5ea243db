package io.davit.repository.crypto;

import com.github.luben.zstd.Zstd;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Temporary storage for data that may not fit into the heap. Thread-safe.
 *
 * <p>The first few megabytes stay in memory. The rest is written to a temporary file, encrypted with an ephemeral key.
 * On POSIX systems the file is unlinked as soon as it is open, so a killed process leaves nothing behind.
 */
public final class Spool implements AutoCloseable {

    private static final int MAX_MEMORY_BYTES = 4 << 20;
    private static final int COMPRESSION_LEVEL = 1;

    /** Dirty pages count toward a container's memory limit, and cannot be reclaimed before they are written. */
    private static final int MAX_DIRTY_BYTES = 16 << 20;

    private final Path directory;
    private final SecretKey key = new SecretKeySpec(KeyEncryptionKey.generateKeyBytes(), "AES");
    private final AtomicInteger nextPartNumber = new AtomicInteger();
    private @Nullable FileChannel file;
    private int bytesInMemory;
    private long fileSize;
    private long syncedBytes;
    private boolean closed;

    /** Spools to {@code java.io.tmpdir}. */
    public Spool() {
        this(Path.of(System.getProperty("java.io.tmpdir")));
    }

    Spool(Path directory) {
        this.directory = directory;
    }

    /**
     * Stores the content.
     *
     * @return a supplier that reads it back, any number of times, until the spool is closed
     * @throws RepositoryException if the temporary file cannot be written
     */
    public Supplier<byte[]> add(byte[] content) {
        int plainLength = content.length;
        byte[] compressed = Zstd.compress(content, COMPRESSION_LEVEL);
        if (tryReserveMemory(compressed.length)) {
            return () -> Zstd.decompress(compressed, plainLength);
        }
        int number = nextPartNumber.getAndIncrement();
        byte[] sealed = FrameCipher.seal(key, number, compressed);
        int length = sealed.length;
        long position = append(sealed);
        return () -> Zstd.decompress(read(number, position, length), plainLength);
    }

    private synchronized boolean tryReserveMemory(int bytes) {
        boolean fits = bytes <= MAX_MEMORY_BYTES - bytesInMemory;
        bytesInMemory += fits ? bytes : 0;
        return fits;
    }

    private synchronized long append(byte[] sealed) {
        try {
            FileChannel channel = ensureFileOpen();
            long position = fileSize;
            for (ByteBuffer bytes = ByteBuffer.wrap(sealed); bytes.hasRemaining(); ) {
                fileSize += channel.write(bytes, fileSize);
            }
            if (fileSize - syncedBytes > MAX_DIRTY_BYTES) {
                channel.force(false);
                syncedBytes = fileSize;
            }
            return position;
        } catch (IOException e) {
            throw tempFileException("write", e);
        }
    }

    private byte[] read(int number, long position, int length) {
        try {
            ByteBuffer bytes = ByteBuffer.allocate(length);
            while (bytes.hasRemaining()) {
                if (ensureFileOpen().read(bytes, position + bytes.position()) < 0) {
                    throw new EOFException("the file is truncated");
                }
            }
            return FrameCipher.open(key, number, bytes.array());
        } catch (IOException | GeneralSecurityException e) {
            throw tempFileException("read", e);
        }
    }

    private synchronized FileChannel ensureFileOpen() throws IOException {
        if (closed) {
            throw new IllegalStateException("the spool is closed");
        }
        if (file == null) {
            file = FileChannel.open(
                    Files.createTempFile(directory, "davit-spool-", ""),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        return file;
    }

    private RepositoryException tempFileException(String verb, Exception cause) {
        return new RepositoryException(
                Reason.Unavailable,
                "cannot %s a temporary file in %s (%s); the directory must be writable and have free space for the compressed objects"
                        .formatted(verb, directory, cause),
                cause);
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (file != null) {
            try {
                file.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
