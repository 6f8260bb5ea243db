package io.davit.storage.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.await.Await;
import io.davit.port.FreePort;
import io.davit.storage.StoreException;
import io.davit.storage.etcd.membership.Belonging;
import io.davit.storage.etcd.membership.Membership;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A real etcd on free local ports. It exits with the test process, even if that is killed.
 *
 * <p>{@code -Ddavit.etcd=FILE} overrides the {@code etcd} on the PATH.
 */
public final class LocalEtcd implements AutoCloseable {

    /* The shell lives as long as its input is open, and takes etcd with it. */
    private static final String EXIT_WITH_PARENT_SCRIPT = "\"$@\" <&- & echo $!; read -r _; kill -9 $!; wait";

    private final List<String> command;
    private final Path logFile;
    private final URI url;
    private @Nullable Process shellProcess;
    private long pid;

    private LocalEtcd(List<String> command, Path logFile, URI url) {
        this.command = command;
        this.logFile = logFile;
        this.url = url;
    }

    private LocalEtcd(LocalEtcd running, URI url) {
        this(running.command, running.logFile, url);
        this.shellProcess = running.shellProcess;
        this.pid = running.pid;
    }

    private static Path findExecutable() {
        String selected = System.getProperty("davit.etcd");
        if (selected != null) {
            return Path.of(selected);
        }
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, "etcd"))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("etcd is not on the PATH"));
    }

    /**
     * Starts a single member.
     *
     * @param directory the data directory, which may already have data
     * @param flags additional etcd flags
     */
    public static LocalEtcd start(Path directory, String... flags) {
        LocalEtcd etcd = start("default", directory, FreePort.next(), "default=" + localUrl(FreePort.next()), flags);
        awaitLeader(List.of(etcd));
        return etcd;
    }

    /**
     * Starts a single member that requires TLS and client certificates.
     *
     * @param certificates the etcd certificates that {@code davit certs} writes
     */
    public static LocalEtcd startSecure(Path directory, Path certificates) {
        int port = FreePort.next();
        String client = "https://127.0.0.1:" + port;
        LocalEtcd etcd = start(
                "default",
                directory,
                port,
                "default=" + localUrl(FreePort.next()),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--cert-file=" + certificates.resolve("etcd/server.crt"),
                "--key-file=" + certificates.resolve("etcd/server.key"),
                "--trusted-ca-file=" + certificates.resolve("etcd/ca.crt"),
                "--client-cert-auth");
        return new LocalEtcd(etcd, URI.create(client));
    }

    /** Starts several members, with their data below one directory. */
    public static List<LocalEtcd> startCluster(int members, Path directory, String... flags) {
        List<String> peers = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            peers.add("member-" + i + "=" + localUrl(FreePort.next()));
        }
        List<LocalEtcd> cluster = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            String name = "member-" + i;
            // Several members need longer election timeouts than one.
            List<String> memberFlags = new ArrayList<>(List.of("--heartbeat-interval=100", "--election-timeout=1000"));
            memberFlags.addAll(List.of(flags));
            cluster.add(start(
                    name,
                    directory.resolve(name),
                    FreePort.next(),
                    String.join(",", peers),
                    memberFlags.toArray(String[]::new)));
        }
        cluster.forEach(LocalEtcd::awaitReady);
        awaitLeader(cluster);
        return cluster;
    }

    /** Adds a learner to this single member's cluster, and starts it. Nobody promotes it. */
    LocalEtcd startLearner(Path directory) {
        String peer = localUrl(FreePort.next());
        String cluster;
        try (Membership membership = Membership.of(EtcdOptions.at(url))) {
            Belonging voter = membership.list().getFirst();
            cluster = voter.name() + "=" + voter.peer() + ",learner=" + peer;
            Await.atMost(Duration.ofMinutes(1)).until(() -> membership.addLearner(URI.create(peer)));
        }
        LocalEtcd learner = start("learner", directory, FreePort.next(), cluster, "--initial-cluster-state=existing");
        try (Membership membership = Membership.of(EtcdOptions.at(learner.url))) {
            Await.atMost(Duration.ofMinutes(1))
                    .ignoreExceptionsInstanceOf(StoreException.class)
                    .until(membership::isLearner);
        }
        return learner;
    }

    /* etcd takes connections earlier. */
    private static void awaitLeader(List<LocalEtcd> members) {
        try (RawEtcdClient client =
                new RawEtcdClient(members.stream().map(LocalEtcd::url).toArray(URI[]::new))) {
            client.awaitLeader();
        }
    }

    private static LocalEtcd start(String name, Path directory, int port, String cluster, String... flags) {
        String client = localUrl(port);
        String peer = Stream.of(cluster.split(","))
                .filter(member -> member.startsWith(name + "="))
                .findFirst()
                .orElseThrow()
                .substring(name.length() + 1);
        List<String> command = new ArrayList<>(List.of(
                findExecutable().toString(),
                "--name=" + name,
                "--data-dir=" + directory,
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=" + cluster,
                "--heartbeat-interval=20",
                "--election-timeout=200",
                "--logger=zap",
                // A test kills processes, not machines.
                "--unsafe-no-fsync",
                // Values in tests are larger than etcd's limit.
                "--max-request-bytes=8388608"));
        command.addAll(List.of(flags));
        LocalEtcd etcd =
                new LocalEtcd(command, directory.resolveSibling(directory.getFileName() + ".log"), URI.create(client));
        etcd.start();
        if (!cluster.contains(",")) {
            etcd.awaitReady();
        }
        return etcd;
    }

    /** Returns the client URL. */
    public URI url() {
        return url;
    }

    /** Starts it again after {@link #kill}, with the data that it had. */
    public void start() {
        List<String> line = new ArrayList<>(List.of("sh", "-c", EXIT_WITH_PARENT_SCRIPT, "etcd"));
        line.addAll(command);
        try {
            Files.createDirectories(logFile.getParent());
            shellProcess = new ProcessBuilder(line)
                    .redirectError(ProcessBuilder.Redirect.appendTo(logFile.toFile()))
                    .start();
            pid = Long.parseLong(
                    new BufferedReader(new InputStreamReader(shellProcess.getInputStream(), UTF_8)).readLine());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until it accepts connections. */
    public void awaitReady() {
        Await.atMost(Duration.ofSeconds(30))
                .alias("etcd starts; see " + logFile)
                .failFast(
                        "etcd exited; see " + logFile,
                        () -> ProcessHandle.of(pid).isEmpty())
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    try (Socket socket = new Socket()) {
                        socket.connect(new InetSocketAddress(url.getHost(), url.getPort()), 1000);
                    }
                });
    }

    public boolean isLeader() {
        try (RawEtcdClient client = new RawEtcdClient(url)) {
            return client.isLeader();
        }
    }

    /** Kills the process without a graceful shutdown. */
    public void kill() {
        Process running = shellProcess;
        if (running == null) {
            return;
        }
        sendSignal("CONT");
        try {
            running.getOutputStream().close();
            running.waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        shellProcess = null;
    }

    /** Suspends the process. Its connections stay open, but it does not respond. */
    public void suspend() {
        sendSignal("STOP");
        // Until one thread handles the signal, the others still serve requests.
        Await.atMost(Duration.ofSeconds(30)).until(this::isStopped);
    }

    private boolean isStopped() throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            for (Path thread : threads.toList()) {
                if (!Files.readString(thread.resolve("stat")).contains(") T ")) {
                    return false;
                }
            }
            return true;
        }
    }

    public void resume() {
        sendSignal("CONT");
    }

    private void sendSignal(String name) {
        try {
            new ProcessBuilder("kill", "-" + name, Long.toString(pid)).start().waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        kill();
    }

    private static String localUrl(int port) {
        return "http://127.0.0.1:" + port;
    }
}
