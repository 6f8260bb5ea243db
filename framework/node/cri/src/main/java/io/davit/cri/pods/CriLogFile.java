package io.davit.cri.pods;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.kubelet.access.LogConsumer;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The CRI log file of one container instance, with lines such as {@code 2026-01-31T10:00:00.123456789Z stdout F text}.
 * {@code P} marks a partial line.
 */
record CriLogFile(Path path) {

    private static final long ROTATION_THRESHOLD_BYTES = 10 << 20;
    private static final int TAIL_BYTES = 2048;
    private static final int TAIL_LINES = 80;

    /** Receives log lines. */
    private interface LineSink {
        void write(Instant time, byte[] content) throws IOException;
    }

    /** Reads from the oldest line, and follows the log across rotations until the reader stops. */
    void read(LogConsumer lines) throws IOException, InterruptedException {
        try (Reader reader = new Reader(lines::write)) {
            for (Optional<Instant> until = lines.awaitNextEndTime();
                    until.isPresent();
                    until = lines.awaitNextEndTime()) {
                reader.readToEnd();
            }
        }
    }

    /** Returns the last lines, for a termination message. */
    String readTail() throws IOException {
        Deque<byte[]> lines = new ArrayDeque<>();
        try (Reader reader = new Reader((time, content) -> {
            lines.add(content);
            if (lines.size() > TAIL_LINES) {
                lines.remove();
            }
        })) {
            reader.readToEnd();
        }
        ByteArrayOutputStream end = new ByteArrayOutputStream();
        lines.forEach(end::writeBytes);
        int length = Math.min(end.size(), TAIL_BYTES);
        return new String(end.toByteArray(), end.size() - length, length, UTF_8);
    }

    /** Rotates a file larger than 10 MiB, replacing the previous rotation, and makes the runtime reopen the log. */
    void rotate(Runnable reopen) throws IOException {
        if (Files.exists(path) && Files.size(path) > ROTATION_THRESHOLD_BYTES) {
            Files.move(path, rotatedPath(), StandardCopyOption.ATOMIC_MOVE);
        }
        if (!Files.exists(path)) {
            reopen.run();
        }
    }

    void delete() {
        var _ = path.toFile().delete();
        var _ = rotatedPath().toFile().delete();
    }

    Path rotatedPath() {
        return path.resolveSibling(path.getFileName() + ".1");
    }

    private final class Reader implements Closeable {

        private final LineSink sink;
        private final ByteBuffer buffer = ByteBuffer.allocate(64 * 1024);
        private final ByteArrayOutputStream pendingLine = new ByteArrayOutputStream();
        private @Nullable FileChannel file;
        private @Nullable Object fileKey;

        Reader(LineSink sink) throws IOException {
            this.sink = sink;
            open(rotatedPath());
        }

        /** Reads up to the current end of the log. */
        void readToEnd() throws IOException {
            Object current = readFileKey(path);
            drain();
            if (current != null && !current.equals(fileKey)) {
                open(path);
                drain();
            }
        }

        private void open(Path next) throws IOException {
            Object found = readFileKey(next);
            if (found != null) {
                close();
                file = FileChannel.open(next);
                fileKey = found;
            }
        }

        private static @Nullable Object readFileKey(Path file) throws IOException {
            try {
                return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            } catch (NoSuchFileException e) {
                return null;
            }
        }

        /** Reads only up to the current size; otherwise it might never catch up with a fast writer. */
        private void drain() throws IOException {
            FileChannel from = file;
            long size = from == null ? 0 : from.size();
            while (from != null && from.position() < size && from.read(buffer.clear()) > 0) {
                int start = 0;
                for (int i = 0; i < buffer.position(); i++) {
                    if (buffer.get(i) == '\n') {
                        pendingLine.write(buffer.array(), start, i + 1 - start);
                        parseLine(pendingLine.toByteArray());
                        pendingLine.reset();
                        start = i + 1;
                    }
                }
                pendingLine.write(buffer.array(), start, buffer.position() - start);
            }
        }

        private void parseLine(byte[] bytes) throws IOException {
            String[] head = new String(bytes, 0, Math.min(bytes.length, 64), StandardCharsets.ISO_8859_1).split(" ", 4);
            if (head.length < 4) {
                return;
            }
            int start = head[0].length() + head[1].length() + head[2].length() + 3;
            int end = head[2].startsWith("P") ? bytes.length - 1 : bytes.length;
            try {
                sink.write(Instant.parse(head[0]), Arrays.copyOfRange(bytes, start, end));
            } catch (DateTimeParseException e) {
                // a line truncated by a runtime crash
            }
        }

        @Override
        public void close() throws IOException {
            if (file != null) {
                file.close();
            }
        }
    }
}
