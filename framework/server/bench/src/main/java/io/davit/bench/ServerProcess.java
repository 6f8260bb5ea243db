package io.davit.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A server in a separate process, which prints {@code ready at <address>} once it is ready. */
public final class ServerProcess implements AutoCloseable {

    private static final String READY_PREFIX = "ready at ";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Process process;
    private final URI address;
    private final long startNanos;

    private ServerProcess(Process process, URI address, long startNanos) {
        this.process = process;
        this.address = address;
        this.startNanos = startNanos;
    }

    /**
     * Starts the command and waits until it is ready.
     *
     * @param stderrFile the file that receives its standard error
     */
    public static ServerProcess start(List<String> command, Path stderrFile) {
        long startNanos = System.nanoTime();
        Process process = launch(command, stderrFile);
        CompletableFuture<URI> address = new CompletableFuture<>();
        Thread.ofVirtual().name("output").start(() -> readOutput(process, address));
        try {
            return new ServerProcess(process, address.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS), startNanos);
        } catch (ExecutionException | TimeoutException e) {
            process.destroyForcibly();
            throw new BenchException("a server did not start: " + readErrorOutput(stderrFile), e);
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new BenchException("interrupted", e);
        }
    }

    public URI address() {
        return address;
    }

    /** Returns the {@link System#nanoTime()} at which the process was started. */
    long startNanos() {
        return startNanos;
    }

    public long pid() {
        return process.pid();
    }

    /** Returns the CPU time used, or zero if it is unknown. */
    public Duration cpuTime() {
        return usage().cpuTime();
    }

    /** Triggers a full GC and returns the live heap in bytes. */
    public long measureLiveHeapBytes() {
        return HeapProbe.measureLiveBytes(pid());
    }

    ProcessUsage usage() {
        return new ProcessUsage(List.of(process.pid()));
    }

    /** Stops the process and waits for it to exit. */
    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(20, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private static Process launch(List<String> command, Path stderrFile) {
        try {
            return new ProcessBuilder(command)
                    .redirectError(stderrFile.toFile())
                    .start();
        } catch (IOException e) {
            throw new BenchException("cannot run " + command.getFirst() + ": " + e.getMessage(), e);
        }
    }

    private static void readOutput(Process process, CompletableFuture<URI> address) {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                int ready = line.indexOf(READY_PREFIX);
                if (ready >= 0) {
                    address.complete(URI.create(
                            line.substring(ready + READY_PREFIX.length()).strip()));
                }
            }
            address.completeExceptionally(new BenchException("it ended"));
        } catch (IOException e) {
            address.completeExceptionally(e);
        }
    }

    private static String readErrorOutput(Path stderrFile) {
        try {
            String text = Files.readString(stderrFile).strip();
            return text.isEmpty() ? "it wrote nothing to standard error" : text;
        } catch (IOException e) {
            return "cannot read its standard error: " + e.getMessage();
        }
    }
}
