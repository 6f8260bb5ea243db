package io.davit.backup.progress;

import io.davit.crds.backup.Transfer;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts transferred bytes and estimates the remaining time from the average rate since the first byte. Thread-safe.
 *
 * <p>The listener is called at most once every two seconds, because each report becomes a status update.
 */
public final class TransferMeter {

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);
    private static final Duration MAX_TIME_REMAINING = Duration.ofDays(365);

    private final InstantSource clock;
    private final Consumer<Transfer> listener;
    private long transferredBytes;
    private long initialBytes;
    private long totalBytes;
    private @Nullable Instant firstByteTime;
    private Instant nextReportTime = Instant.MIN;

    public TransferMeter(InstantSource clock, Consumer<Transfer> listener) {
        this.clock = clock;
        this.listener = listener;
    }

    /** Sets the expected number of bytes in total; zero if it is unknown. The rate is measured from the next byte. */
    public synchronized void setExpectedBytes(long bytes) {
        totalBytes = bytes;
        firstByteTime = null;
        initialBytes = transferredBytes;
    }

    /** Counts transferred bytes, and calls the listener if a report is due. */
    public synchronized void addBytes(long bytes) {
        Instant now = clock.instant();
        if (firstByteTime == null) {
            firstByteTime = now;
        }
        transferredBytes += bytes;
        if (!now.isBefore(nextReportTime)) {
            nextReportTime = now.plus(REPORT_INTERVAL);
            listener.accept(currentProgress());
        }
    }

    /** Returns a stream that counts the bytes read from it. */
    public InputStream countingStream(InputStream data) {
        return new TransferOffsetTracker(this::addBytes).countingStream(data);
    }

    /** Returns the progress so far. It has no estimate in the first two seconds, or once the total is exceeded. */
    public synchronized Transfer currentProgress() {
        if (totalBytes == 0 || transferredBytes > totalBytes) {
            return new Transfer(transferredBytes, null, null, null);
        }
        Instant now = clock.instant();
        Duration elapsed = firstByteTime == null ? Duration.ZERO : Duration.between(firstByteTime, now);
        if (transferredBytes == initialBytes || elapsed.compareTo(REPORT_INTERVAL) < 0) {
            return new Transfer(transferredBytes, totalBytes, null, null);
        }
        double seconds = Math.ceil(
                elapsed.toMillis() / 1000.0 * (totalBytes - transferredBytes) / (transferredBytes - initialBytes));
        Duration left = Duration.ofSeconds((long) Math.min(seconds, (double) MAX_TIME_REMAINING.toSeconds()));
        return new Transfer(
                transferredBytes, totalBytes, now.plus(left).truncatedTo(ChronoUnit.SECONDS), formatDuration(left));
    }

    private static String formatDuration(Duration time) {
        if (time.toHours() > 0) {
            return "%dh%dm".formatted(time.toHours(), time.toMinutesPart());
        }
        return time.toMinutes() > 0
                ? "%dm%ds".formatted(time.toMinutes(), time.toSecondsPart())
                : time.toSeconds() + "s";
    }
}
