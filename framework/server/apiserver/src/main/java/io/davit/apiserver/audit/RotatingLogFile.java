package io.davit.apiserver.audit;

import io.davit.model.file.PortableFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;

/** An append-only log file that is rotated when a line would exceed its size limit. */
final class RotatingLogFile implements LogBackend.LineSink {

    private static final int BUFFER_SIZE = 64 * 1024;

    private final Path path;
    private final long maxBytes;
    private final RotatedLogs rotatedLogs;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private FileChannel file;
    private long sizeBytes;

    private RotatingLogFile(Path path, long maxBytes, RotatedLogs rotatedLogs) throws IOException {
        this.path = path;
        this.maxBytes = maxBytes;
        this.rotatedLogs = rotatedLogs;
        this.file = open(path);
        this.sizeBytes = file.size();
    }

    static RotatingLogFile open(AuditOptions.Log log, Clock clock) {
        Path path = log.path().toAbsolutePath().normalize();
        if (Files.isDirectory(path)) {
            throw new AuditException("the audit log " + log.path() + " is a directory: specify a file");
        }
        try {
            Files.createDirectories(path.resolveSibling(""));
            RotatingLogFile file =
                    new RotatingLogFile(path, (long) log.maxSizeMegabytes() << 20, new RotatedLogs(path, log, clock));
            file.rotatedLogs.cleanUp();
            return file;
        } catch (IOException e) {
            throw new AuditException("the audit log " + log.path() + " cannot be written: " + describeFailure(e), e);
        }
    }

    /** Opens the file with owner-only permissions. */
    private static FileChannel open(Path path) throws IOException {
        if (!Files.exists(path)) {
            Files.createFile(path, PortableFiles.ownerOnlyFile(path));
        }
        return FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Override
    public void write(byte[] line) throws IOException {
        if (sizeBytes + buffer.size() + line.length > maxBytes && sizeBytes + buffer.size() > 0) {
            flush();
            file.close();
            rotatedLogs.rotate();
            file = open(path);
            sizeBytes = file.size();
        }
        buffer.writeBytes(line);
        if (buffer.size() >= BUFFER_SIZE) {
            flush();
        }
    }

    /** Writes all or nothing, because a partial line would corrupt the next one. */
    @Override
    public void flush() throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(buffer.toByteArray());
        buffer.reset();
        try {
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
            sizeBytes += bytes.limit();
        } catch (IOException e) {
            file.truncate(sizeBytes);
            throw e;
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            // everything has been written
        }
        rotatedLogs.close();
    }

    private static String describeFailure(IOException e) {
        return e instanceof FileSystemException fileError && fileError.getReason() != null
                ? fileError.getReason()
                : e.getClass().getSimpleName() + " " + e.getMessage();
    }
}
