package io.davit.e2e;

import io.davit.await.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A command that runs.
 *
 * @param outputFile the file of what it writes
 */
public record RunningCommand(String command, Process process, Path outputFile) implements AutoCloseable {

    private static final int FAILURE_TAIL_LINE_COUNT = 400;
    private static final int TIMEOUT_MINUTES = 3;

    public void awaitExit(long time, TimeUnit unit) throws IOException, InterruptedException {
        if (!process.waitFor(time, unit) || process.exitValue() != 0) {
            throw failureWithOutput(process.isAlive() ? "does not end" : "failed");
        }
    }

    /** Waits until it writes a line that begins like this. */
    public String awaitLine(String prefix) throws IOException, InterruptedException {
        try {
            Await.atMost(Duration.ofMinutes(TIMEOUT_MINUTES))
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> !process.isAlive() || findLine(prefix).isPresent());
            return findLine(prefix).orElseThrow();
        } catch (ConditionTimeoutException | NoSuchElementException _) {
            throw failureWithOutput("did not print '" + prefix + "'");
        }
    }

    private Optional<String> findLine(String prefix) throws IOException {
        return outputLines().stream().filter(each -> each.startsWith(prefix)).findFirst();
    }

    private AssertionError failureWithOutput(String problem) throws IOException {
        List<String> lines = outputLines();
        List<String> last = lines.subList(Math.max(0, lines.size() - FAILURE_TAIL_LINE_COUNT), lines.size());
        return new AssertionError("'" + command + "' " + problem + ":\n" + String.join("\n", last));
    }

    private List<String> outputLines() throws IOException {
        return Files.readString(outputFile).lines().toList();
    }

    /** Ends it with all that it started. */
    @Override
    public void close() throws IOException {
        List<ProcessHandle> all = Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList();
        all.forEach(ProcessHandle::destroy);
        for (ProcessHandle each : all) {
            each.onExit().orTimeout(1, TimeUnit.MINUTES).join();
        }
        Files.delete(outputFile);
    }
}
