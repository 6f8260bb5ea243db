package io.davit.hpa;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A server that a test starts, and stops together with its child processes. */
public final class ServerProcess implements AutoCloseable {

    private final Process process;

    /** Waits until the server prints the message. */
    public ServerProcess(ProcessBuilder command, Path directory, String readyMessage) throws IOException {
        Path log = directory.resolve("server.log");
        process = command.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Await.atMost(Duration.ofMinutes(3))
                    .until(() -> !process.isAlive() || Files.readString(log).contains(readyMessage));
            assertThat(log).content().contains(readyMessage);
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Starts Redis on loopback. */
    public static ServerProcess redis(Path directory, int port, String configuration) throws IOException {
        Files.writeString(directory.resolve("redis.conf"), "bind 127.0.0.1\nport " + port + "\n" + configuration);
        return new ServerProcess(
                new ProcessBuilder("redis-server", "redis.conf"), directory, "Ready to accept connections");
    }

    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
