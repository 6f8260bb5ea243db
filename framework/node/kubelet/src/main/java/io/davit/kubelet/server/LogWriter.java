package io.davit.kubelet.server;

import io.davit.kubelet.access.ContainerInstance;
import io.davit.kubelet.access.LogConsumer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes the log lines that match a request's options. */
final class LogWriter implements LogConsumer {

    /** The polling interval when following a log. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private static final int FLUSH_THRESHOLD_BYTES = 16 * 1024;

    /** The maximum tail size, which is as much of a log as a node keeps. */
    private static final int MAX_TAIL_BYTES = 10 << 20;

    private static final DateTimeFormatter TIMESTAMP_FORMAT =
            new DateTimeFormatterBuilder().appendInstant(9).toFormatter();

    private final LogOptions options;
    private final Supplier<ContainerInstance> instanceSupplier;
    private final InstantSource clock;
    private final OutputStream out;
    private final Deque<Entry> tailEntries = new ArrayDeque<>();
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private final Instant since;
    private long remainingBytes;
    private int tailBytes;
    private boolean readingBacklog = true;
    private @Nullable Instant readEndTime;
    private boolean isLastRead;
    private boolean atLineStart = true;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Entry(Instant time, byte[] content) {}

    /** Thrown when the requested byte limit is reached. */
    static final class LimitReachedException extends IOException {

        private static final long serialVersionUID = 1;
    }

    /**
     * @param instanceSupplier supplies the current state of the container instance
     */
    LogWriter(LogOptions options, Supplier<ContainerInstance> instanceSupplier, InstantSource clock, OutputStream out) {
        this.options = options;
        this.instanceSupplier = instanceSupplier;
        this.clock = clock;
        this.out = out;
        this.since = options.resolveSinceTime(clock.instant());
        this.remainingBytes = options.limitBytes().orElse(Long.MAX_VALUE);
    }

    @Override
    public Instant since() {
        return since;
    }

    @Override
    public void write(Instant time, byte[] content) throws IOException {
        if (time.isBefore(since) || content.length == 0) {
            return;
        }
        if (readingBacklog && options.tailLines().isPresent()) {
            addToTail(new Entry(time, content), options.tailLines().getAsLong());
            return;
        }
        if (options.timestamps() && atLineStart) {
            append((TIMESTAMP_FORMAT.format(time) + " ").getBytes(StandardCharsets.UTF_8));
        }
        atLineStart = content[content.length - 1] == '\n';
        append(content);
    }

    private void addToTail(Entry entry, long max) {
        tailEntries.add(entry);
        tailBytes += entry.content().length;
        while (tailEntries.size() > max || tailBytes > MAX_TAIL_BYTES) {
            tailBytes -= tailEntries.remove().content().length;
        }
    }

    private void append(byte[] line) throws IOException {
        int length = (int) Math.min(remainingBytes, line.length);
        buffer.write(line, 0, length);
        remainingBytes -= length;
        if (remainingBytes == 0) {
            flush();
            throw new LimitReachedException();
        }
        if (buffer.size() >= FLUSH_THRESHOLD_BYTES) {
            flush();
        }
    }

    private void flush() throws IOException {
        if (buffer.size() > 0) {
            out.write(buffer.toByteArray());
            buffer.reset();
        }
    }

    @Override
    public Optional<Instant> awaitNextEndTime() throws IOException, InterruptedException {
        if (readEndTime != null) {
            readingBacklog = false;
            while (!tailEntries.isEmpty()) {
                Entry entry = tailEntries.remove();
                write(entry.time(), entry.content());
            }
            flush();
            if (isLastRead || !options.follow()) {
                return Optional.empty();
            }
            Thread.sleep(POLL_INTERVAL);
        }
        Optional<Instant> end = instanceSupplier.get().finishedAt();
        isLastRead = end.isPresent();
        readEndTime = end.orElseGet(clock::instant);
        return Optional.of(readEndTime);
    }
}
