package io.davit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.bench.ServerProcess;
import io.davit.pki.ClientTls;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients that stop, large objects, heavy lists, disconnects and a kill, all at once on a server with a heap of 512 MB: nothing acknowledged is lost, memory
 * stays bounded, and nobody waits for long. It takes seconds; {@code -Ddavit.load.minutes=60} makes it an hour, with a kill every ten minutes and pauses that
 * leave the machine time for others.
 */
@Tag("e2e")
class MixedLoadTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";
    private static final String MAX_HEAP_FLAG = "-Xmx512m";
    private static final int OBJECT_COUNT = 3_000;
    private static final int MAX_STALLED_WATCHES = 20;
    private static final int MAX_RESIDENT_MB = 1_100;
    private static final Duration MAX_LATENCY = Duration.ofSeconds(1);

    /** In a build the controllers of each new server start while it is under load, on a machine that has other things to do. */
    private static final Duration MAX_LATENCY_IN_BUILDS = Duration.ofSeconds(5);

    private static final Duration ROUND_DURATION = Duration.ofMinutes(10);
    private static final int PAUSE_MULTIPLIER = 16;
    private static final Duration SHORT_ROUND_DURATION = Duration.ofSeconds(8);

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicLong maxLatencyNanos = new AtomicLong();
    private final AtomicLong maxStallNanos = new AtomicLong();
    private final long[] acknowledgedWrites = new long[2];
    private final long[] attemptedWrites = new long[2];
    private final long durationMinutes = Long.getLong("davit.load.minutes", 0);

    @TempDir
    private Path directory;

    private SSLContext tls = ClientTls.trusting(List.of(), null);
    private volatile boolean finished;

    @Test
    void losesNoWritesAndKeepsLatencyBounded() throws Exception {
        Duration round = durationMinutes == 0 ? SHORT_ROUND_DURATION : ROUND_DURATION;
        long rounds = durationMinutes == 0 ? 2 : Math.max(2, durationMinutes * 60 / ROUND_DURATION.toSeconds());
        Files.writeString(directory.resolve("tokens"), "secret,admin,1,\"system:masters\"\n");
        for (int i = 0; i < rounds; i++) {
            boolean last = i == rounds - 1;
            try (ServerProcess server = startServer()) {
                Client client = new Client(server);
                if (i == 0) {
                    createObjects(client);
                }
                assertNoAcknowledgedWriteLost(client);
                runLoad(client, round);
                long resident = residentMemoryMb(server);
                System.out.printf(
                        "Round %d: %d MB resident; so far the longest wait is %d ms, the machine's longest stall %d ms%n",
                        i + 1, resident, maxLatencyNanos.get() / 1_000_000, maxStallNanos.get() / 1_000_000);
                assertThat(resident).isLessThan(MAX_RESIDENT_MB);
                if (last) {
                    assertNoAcknowledgedWriteLost(client);
                } else {
                    killDuringWrites(server);
                }
            }
            assertThat(Files.readString(directory.resolve("errors"))).doesNotContain("OutOfMemoryError");
        }
        // where the machine itself stands still, everybody waits
        Duration allowed =
                (durationMinutes == 0 ? MAX_LATENCY_IN_BUILDS : MAX_LATENCY).plusNanos(5 * maxStallNanos.get());
        assertThat(Duration.ofNanos(maxLatencyNanos.get())).isLessThan(allowed);
    }

    private ServerProcess startServer() throws Exception {
        List<String> command = new ArrayList<>(durationMinutes == 0 ? classPathCommand() : launcherCommand());
        command.addAll(
                List.of("up", "--port", "0", "--data", directory.resolve("data").toString()));
        command.addAll(List.of("--token-auth-file", directory.resolve("tokens").toString()));
        ServerProcess server = ServerProcess.start(command, directory.resolve("errors"));
        try (InputStream authority = Files.newInputStream(directory.resolve("data/pki/ca.crt"))) {
            tls = ClientTls.trusting(
                    List.of((X509Certificate)
                            CertificateFactory.getInstance("X.509").generateCertificate(authority)),
                    null);
        }
        return server;
    }

    private static List<String> classPathCommand() {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                MAX_HEAP_FLAG,
                "-XX:+ExitOnOutOfMemoryError",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Davit.class.getName());
    }

    /** With the launcher's settings of the JVM and its cache, as users start it. */
    private static List<String> launcherCommand() {
        Path launcher = Path.of("../../davit").toAbsolutePath().normalize();
        return List.of("env", "DAVIT_JAVA_OPTIONS=" + MAX_HEAP_FLAG, launcher.toString());
    }

    private void runLoad(Client client, Duration length) throws Exception {
        finished = false;
        List<Future<?>> all = new ArrayList<>();
        for (int i = 0; i < acknowledgedWrites.length; i++) {
            int writer = i;
            all.add(executor.submit(() -> repeat(2, () -> incrementCounter(client, writer))));
        }
        all.add(executor.submit(() ->
                repeat(20, () -> client.sendTimed("GET", CONFIG_MAPS_PATH + "/small-1", "", "application/json"))));
        all.add(executor.submit(() -> repeat(100, client::writeLargeObject)));
        all.add(executor.submit(() -> repeat(
                500, () -> client.send("GET", CONFIG_MAPS_PATH, "", "application/json;as=Table;v=v1;g=meta.k8s.io"))));
        all.add(executor.submit(() ->
                repeat(500, () -> client.send("GET", CONFIG_MAPS_PATH, "", "application/vnd.kubernetes.protobuf"))));
        all.add(executor.submit(() -> {
            client.openStalledWatch();
            return null;
        }));
        all.add(executor.submit(this::measureStalls));
        Thread.sleep(length);
        finished = true;
        for (Future<?> each : all) {
            each.get();
        }
    }

    private interface Step {
        void run() throws Exception;
    }

    private Void repeat(long pause, Step step) throws Exception {
        while (!finished) {
            step.run();
            pause(pause);
        }
        return null;
    }

    private void pause(long millis) throws InterruptedException {
        Thread.sleep(durationMinutes == 0 ? millis : PAUSE_MULTIPLIER * millis);
    }

    private Void measureStalls() throws InterruptedException {
        while (!finished) {
            long before = System.nanoTime();
            Thread.sleep(10);
            maxStallNanos.accumulateAndGet(System.nanoTime() - before - 10_000_000, Math::max);
        }
        return null;
    }

    private void createObjects(Client client) throws Exception {
        List<Future<?>> created = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            int first = i;
            created.add(executor.submit(() -> {
                for (int j = first; j < OBJECT_COUNT; j += 8) {
                    client.send(
                            "POST", CONFIG_MAPS_PATH, configMap("small-" + j, "x".repeat(1_000)), "application/json");
                }
                return null;
            }));
        }
        for (Future<?> each : created) {
            each.get();
        }
        client.send("POST", CONFIG_MAPS_PATH, configMap("large", ""), "application/json");
        for (int i = 0; i < acknowledgedWrites.length; i++) {
            client.send("POST", CONFIG_MAPS_PATH, configMap("counter-" + i, "0"), "application/json");
        }
    }

    private void incrementCounter(Client client, int writer) throws Exception {
        attemptedWrites[writer]++;
        client.sendTimed(
                "PUT",
                CONFIG_MAPS_PATH + "/counter-" + writer,
                configMap("counter-" + writer, "" + attemptedWrites[writer]),
                "application/json");
        acknowledgedWrites[writer] = attemptedWrites[writer];
    }

    private void assertNoAcknowledgedWriteLost(Client client) throws Exception {
        for (int i = 0; i < acknowledgedWrites.length; i++) {
            String found = client.send("GET", CONFIG_MAPS_PATH + "/counter-" + i, "", "application/json");
            long value = Long.parseLong(found.replaceAll("(?s).*\"text\":\"(\\d+)\".*", "$1"));
            assertThat(value).isBetween(acknowledgedWrites[i], attemptedWrites[i]);
        }
    }

    /** While both counters are being written. */
    private void killDuringWrites(ServerProcess server) throws Exception {
        Client client = new Client(server);
        List<Future<?>> writers = new ArrayList<>();
        for (int i = 0; i < acknowledgedWrites.length; i++) {
            int writer = i;
            writers.add(executor.submit(() -> {
                try {
                    while (true) {
                        incrementCounter(client, writer);
                    }
                } catch (IOException e) {
                    return "killed: " + e.getMessage();
                }
            }));
        }
        Thread.sleep(200);
        process(server).destroyForcibly();
        for (Future<?> each : writers) {
            each.get();
        }
    }

    private static ProcessHandle process(ServerProcess server) {
        return ProcessHandle.of(server.pid()).orElseThrow();
    }

    private static long residentMemoryMb(ServerProcess server) throws IOException {
        Path status = Path.of("/proc", Long.toString(server.pid()), "status");
        if (!Files.exists(status)) {
            return 0;
        }
        return Files.readAllLines(status).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
                .sum();
    }

    private static String configMap(String name, String text) {
        return "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"text\":\"%s\"}}".formatted(name, text);
    }

    private final class Client {

        private final ServerProcess server;
        private final HttpClient http = HttpClient.newBuilder().sslContext(tls).build();

        Client(ServerProcess server) {
            this.server = server;
        }

        String send(String method, String path, String body, String accept) throws IOException, InterruptedException {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(server.address().resolve(path))
                            .method(method, HttpRequest.BodyPublishers.ofString(body))
                            .header("Authorization", "Bearer secret")
                            .header("Content-Type", "application/json")
                            .header("Accept", accept)
                            .timeout(Duration.ofSeconds(60))
                            .build(),
                    BodyHandlers.ofString());
            assertThat(response.statusCode()).as(method + " " + path).isLessThan(300);
            return response.body();
        }

        void sendTimed(String method, String path, String body, String accept)
                throws IOException, InterruptedException {
            long before = System.nanoTime();
            send(method, path, body, accept);
            long waited = System.nanoTime() - before;
            maxLatencyNanos.accumulateAndGet(waited, Math::max);
            if (waited > MAX_LATENCY.toNanos() / 2) {
                System.out.printf("%s %s %s took %d ms%n", Instant.now(), method, path, waited / 1_000_000);
            }
        }

        void writeLargeObject() throws IOException, InterruptedException {
            send(
                    "PUT",
                    CONFIG_MAPS_PATH + "/large",
                    configMap("large", ("" + System.nanoTime()).repeat(60_000)),
                    "application/json");
        }

        /** Watches that nobody reads, of which the oldest loses its connection when there are many. */
        void openStalledWatch() throws Exception {
            Deque<SSLSocket> open = new ArrayDeque<>();
            while (!finished) {
                open.add(watch());
                if (open.size() > MAX_STALLED_WATCHES) {
                    open.remove().close();
                }
                pause(100);
            }
            for (SSLSocket each : open) {
                each.close();
            }
        }

        private SSLSocket watch() throws IOException {
            Socket plain = new Socket();
            plain.setReceiveBufferSize(4096);
            plain.connect(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), server.address().getPort()));
            SSLSocket socket = (SSLSocket) tls.getSocketFactory()
                    .createSocket(plain, "localhost", server.address().getPort(), true);
            socket.getOutputStream()
                    .write(("GET " + CONFIG_MAPS_PATH
                                    + "?watch=true HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer secret\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            return socket;
        }
    }
}
