package io.davit.apiserver.replicas;

import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Servers in child processes, which can be killed. */
final class ForkedServers implements ServerCluster {

    private final String etcdUrls;
    private final Path tempDir;
    private final AtomicReferenceArray<@Nullable RunningServer> servers;
    private final HttpClient client;

    private record RunningServer(Process process, URI url) {}

    /** @param etcdUrls the etcd members, all of which each server uses */
    ForkedServers(int count, Path tempDir, URI... etcdUrls) {
        this.etcdUrls = Stream.of(etcdUrls).map(URI::toString).collect(Collectors.joining(","));
        this.tempDir = tempDir;
        this.servers = new AtomicReferenceArray<>(count);
        Keyring keyring = Keyring.in(pkiDirectory(), HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        // Create the CA first, because all processes share the directory.
        keyring.frontProxy().authority();
        keyring.accountKeys().signing();
        this.client = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(keyring.authority()), null))
                .build();
        try {
            IntStream.range(0, count).forEach(this::start);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private Path pkiDirectory() {
        return tempDir.resolve("pki");
    }

    @Override
    public int count() {
        return servers.length();
    }

    @Override
    public @Nullable URI url(int index) {
        RunningServer running = servers.get(index);
        return running == null ? null : running.url();
    }

    @Override
    public void start(int index) {
        try {
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-Xmx256m",
                            "-cp",
                            System.getProperty("java.class.path"),
                            ServerMain.class.getName(),
                            etcdUrls,
                            pkiDirectory().toString())
                    .redirectErrorStream(true)
                    .start();
            CompletableFuture<?> timeout = CompletableFuture.runAsync(
                    process::destroyForcibly, CompletableFuture.delayedExecutor(3, TimeUnit.MINUTES));
            BufferedReader lines = process.inputReader();
            StringBuilder output = new StringBuilder();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(ServerMain.READY_PREFIX)) {
                    timeout.cancel(false);
                    String port = line.substring(ServerMain.READY_PREFIX.length());
                    servers.set(index, new RunningServer(process, URI.create("https://127.0.0.1:" + port)));
                    // Drain the output, so that the process does not block.
                    Thread.ofVirtual().start(() -> lines.lines().forEach(any -> {}));
                    return;
                }
                output.append(line).append('\n');
            }
            throw new IllegalStateException("server " + index + " did not start:\n" + output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void kill(int index) {
        RunningServer running = servers.getAndSet(index, null);
        if (running != null) {
            running.process().destroyForcibly().onExit().join();
        }
    }

    /** Restarts the server if it has exited, as a service manager would. */
    void restartIfExited(int index) {
        RunningServer running = servers.get(index);
        if (running != null && !running.process().isAlive()) {
            start(index);
        }
    }

    /** Suspends the process. Its connections stay open, but it does not respond. */
    void freeze(int index) {
        sendSignal(index, "STOP");
    }

    void thaw(int index) {
        sendSignal(index, "CONT");
    }

    private void sendSignal(int index, String name) {
        RunningServer running = Objects.requireNonNull(servers.get(index), "the server is away");
        try {
            new ProcessBuilder(
                            "kill", "-" + name, Long.toString(running.process().pid()))
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public HttpClient client() {
        return client;
    }

    @Override
    public void close() {
        IntStream.range(0, count()).forEach(this::kill);
        client.close();
    }
}
