package io.davit.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A line for the shell, running. */
final class ShellCommand implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final String commandLine;
    private final Path outputFile;
    private final Process process;

    ShellCommand(Path directory, String commandLine) throws IOException {
        this.commandLine = commandLine;
        this.outputFile = Files.createTempFile(directory, "output", ".log");
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", "exec " + commandLine)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(outputFile.toFile());
        shell.environment().remove("KUBECONFIG");
        this.process = shell.start();
    }

    /** Runs it to its end, which must be a good one, and returns what it has printed. */
    static String run(Path directory, String line) throws IOException, InterruptedException {
        try (ShellCommand command = new ShellCommand(directory, line)) {
            assertThat(command.process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .as(line)
                    .isTrue();
            assertThat(command.process.exitValue())
                    .as("%s%n%s", line, command.readOutput())
                    .isZero();
            return command.readOutput();
        }
    }

    /** Waits until it has printed this, and returns all that it has. */
    String awaitOutput(String text) throws IOException, InterruptedException {
        Await.atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(50))
                .alias(commandLine)
                .until(this::readOutput, printed -> printed.contains(text) || !process.isAlive());
        assertThat(readOutput()).as(commandLine).contains(text);
        return readOutput();
    }

    private String readOutput() throws IOException {
        return Files.readString(outputFile);
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().completeOnTimeout(process, 30, TimeUnit.SECONDS).join().destroyForcibly();
    }
}
