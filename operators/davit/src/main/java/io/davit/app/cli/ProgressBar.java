package io.davit.app.cli;

import io.davit.kinds.table.Ages;
import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of a transfer. On a terminal, it redraws one line of fewer than 80 characters. Otherwise it prints
 * a line at most every ten seconds. Thread-safe.
 */
public final class ProgressBar implements AutoCloseable {

    private static final int BAR_WIDTH = 25;
    private static final Duration REDRAW_INTERVAL = Duration.ofMillis(100);
    private static final Duration NON_TTY_PRINT_INTERVAL = Duration.ofSeconds(10);

    private final PrintWriter err;
    private final boolean terminal;
    private final InstantSource clock;
    private Instant nextDrawTime = Instant.MIN;
    private int lastLineLength;

    /** @param err the command's standard error */
    public ProgressBar(PrintWriter err) {
        this(err, isTerminal(), InstantSource.system());
    }

    ProgressBar(PrintWriter err, boolean terminal, InstantSource clock) {
        this.err = err;
        this.terminal = terminal;
        this.clock = clock;
    }

    /**
     * Reports progress. Can be called at any rate.
     *
     * @param bytesDone the number of bytes transferred
     * @param totalBytes the expected number of bytes, if known
     * @param completion the estimated completion time, if known
     */
    public synchronized void update(long bytesDone, @Nullable Long totalBytes, @Nullable Instant completion) {
        Instant now = clock.instant();
        if (now.isBefore(nextDrawTime)) {
            return;
        }
        nextDrawTime = now.plus(terminal ? REDRAW_INTERVAL : NON_TTY_PRINT_INTERVAL);
        String line = formatAmount(bytesDone, totalBytes);
        if (completion != null && completion.isAfter(now)) {
            line += ", " + Ages.humanDuration(Duration.between(now, completion)) + " left";
        }
        if (terminal) {
            err.print("\r" + line + " ".repeat(Math.max(0, lastLineLength - line.length())));
            lastLineLength = Math.max(lastLineLength, line.length());
        } else {
            err.println(line);
        }
        err.flush();
    }

    private String formatAmount(long bytesDone, @Nullable Long totalBytes) {
        if (totalBytes == null || totalBytes <= 0 || bytesDone > totalBytes) {
            return TextTable.formatSize(bytesDone);
        }
        int percent = (int) (100.0 * bytesDone / totalBytes);
        int filled = percent * BAR_WIDTH / 100;
        String bar = terminal ? "[" + "=".repeat(filled) + " ".repeat(BAR_WIDTH - filled) + "] " : "";
        return "%s%d%% %s of %s"
                .formatted(bar, percent, TextTable.formatSize(bytesDone), TextTable.formatSize(totalBytes));
    }

    /** Erases the bar, so that other output can follow. The next update draws it again. */
    public synchronized void clear() {
        if (lastLineLength > 0) {
            err.print("\r" + " ".repeat(lastLineLength) + "\r");
            err.flush();
            lastLineLength = 0;
            nextDrawTime = Instant.MIN;
        }
    }

    @Override
    public void close() {
        clear();
    }

    /** Java reports a terminal only for standard input and output, so Linux is asked about standard error. */
    private static boolean isTerminal() {
        try {
            String device = Files.readSymbolicLink(Path.of("/proc/self/fd/2")).toString();
            return device.startsWith("/dev/pts/") || device.startsWith("/dev/tty");
        } catch (IOException e) {
            Console console = System.console();
            return console != null && console.isTerminal();
        }
    }
}
