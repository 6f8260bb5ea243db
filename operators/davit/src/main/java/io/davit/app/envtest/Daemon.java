package io.davit.app.envtest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Manages the background {@link WarmServer} process of a directory.
 *
 * <p>Starting a JVM for each test suite takes about as long as starting kube-apiserver and etcd. In a running JVM, an
 * API server starts in a tenth of that time.
 */
public final class Daemon {

    private static final String PID_FILE = ".server.process";
    private static final String LOG_FILE = ".server.log";
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final Path directory;

    public Daemon(Path directory) {
        this.directory = directory;
    }

    /**
     * Starts the server and waits until it accepts requests. A running server is reused if it is from the same build.
     *
     * @param buildId an identifier that changes whenever the command's code does
     * @return the process ID
     */
    public long start(List<String> command, String buildId) throws IOException, InterruptedException {
        Optional<ProcessHandle> existing = findRunning(buildId);
        if (existing.isPresent()) {
            return existing.get().pid();
        }
        detach();
        Path log = directory.resolve(LOG_FILE);
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        process.getOutputStream().close();
        long end = System.nanoTime() + STARTUP_TIMEOUT.toNanos();
        while (!hasAddressFile()) {
            if (!process.isAlive() || System.nanoTime() - end > 0) {
                process.destroy();
                throw new IOException("it failed to start; see " + log);
            }
            Thread.sleep(POLL_INTERVAL);
        }
        Files.writeString(directory.resolve(PID_FILE), process.pid() + "\n" + buildId);
        return process.pid();
    }

    /** Detaches the scripts from the server, which exits once its running programs finish. */
    public void detach() throws IOException {
        Files.deleteIfExists(directory.resolve(WarmServer.ADDRESS_FILE));
        Files.deleteIfExists(directory.resolve(PID_FILE));
    }

    private boolean hasAddressFile() {
        return Files.exists(directory.resolve(WarmServer.ADDRESS_FILE));
    }

    private Optional<ProcessHandle> findRunning(String buildId) throws IOException {
        try {
            String[] recorded = Files.readString(directory.resolve(PID_FILE)).split("\n", 2);
            return hasAddressFile() && recorded.length == 2 && recorded[1].equals(buildId)
                    ? ProcessHandle.of(Long.parseLong(recorded[0]))
                    : Optional.empty();
        } catch (NoSuchFileException | NumberFormatException e) {
            return Optional.empty();
        }
    }
}
