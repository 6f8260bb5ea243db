package io.davit.app.envtest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The process of a {@link WarmServer} in the background, one for a directory. */
public final class Daemon {

    private static final String PROCESS_FILE = ".server.process";
    private static final String LOG_FILE = ".server.log";
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Path directory;

    public Daemon(Path directory) {
        this.directory = directory;
    }

    /**
     * Returns when the server takes programs. One that runs already stays, unless it is of another build.
     *
     * @param build differs whenever the code behind the command does
     * @return the id of the process
     */
    public long start(List<String> command, String build) throws IOException, InterruptedException {
        Optional<ProcessHandle> present = running(build);
        if (present.isPresent()) {
            return present.get().pid();
        }
        dismiss();
        Path log = directory.resolve(LOG_FILE);
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        process.getOutputStream().close();
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!hasAddress()) {
            if (!process.isAlive() || System.nanoTime() - end > 0) {
                process.destroy();
                throw new IOException("it did not start; " + log + " says why");
            }
            Thread.sleep(PAUSE);
        }
        Files.writeString(directory.resolve(PROCESS_FILE), process.pid() + "\n" + build);
        return process.pid();
    }

    /** The scripts no longer use the server, and it ends after the programs that it runs. */
    public void dismiss() throws IOException {
        Files.deleteIfExists(directory.resolve(WarmServer.ADDRESS_FILE));
        Files.deleteIfExists(directory.resolve(PROCESS_FILE));
    }

    private boolean hasAddress() {
        return Files.exists(directory.resolve(WarmServer.ADDRESS_FILE));
    }

    private Optional<ProcessHandle> running(String build) throws IOException {
        try {
            String[] noted = Files.readString(directory.resolve(PROCESS_FILE)).split("\n", 2);
            return hasAddress() && noted.length == 2 && noted[1].equals(build)
                    ? ProcessHandle.of(Long.parseLong(noted[0]))
                    : Optional.empty();
        } catch (NoSuchFileException | NumberFormatException e) {
            return Optional.empty();
        }
    }
}
