package io.davit.apiserver.audit;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Writes events as lines. */
final class LogBackend implements BufferedBackend.Backend {

    private static final int MAX_BATCH_SIZE = 1_000;

    private final LineSink sink;

    /** A sink for complete lines. */
    interface LineSink {

        void write(byte[] line) throws IOException;

        /** Flushes the written lines to the operating system. */
        void flush() throws IOException;

        void close();
    }

    private LogBackend(LineSink sink) {
        this.sink = sink;
    }

    static BufferedBackend create(AuditOptions.Log log, Clock clock) {
        return createBuffered(RotatingLogFile.open(log, clock));
    }

    static BufferedBackend ofStandardOutput() {
        OutputStream out = new FileOutputStream(FileDescriptor.out);
        return createBuffered(new LineSink() {
            @Override
            public void write(byte[] line) throws IOException {
                out.write(line);
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        });
    }

    private static BufferedBackend createBuffered(LineSink lines) {
        return new BufferedBackend("log", MAX_BATCH_SIZE, Duration.ZERO, new LogBackend(lines));
    }

    @Override
    public void write(List<AuditEvent> events) throws IOException {
        for (AuditEvent event : events) {
            byte[] json = event.toJsonBytes();
            byte[] line = Arrays.copyOf(json, json.length + 1);
            line[json.length] = '\n';
            sink.write(line);
        }
        sink.flush();
    }

    @Override
    public void close() {
        sink.close();
    }
}
