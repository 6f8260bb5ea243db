package io.davit.e2e.standalone;

import static io.davit.e2e.Terminal.quote;

import io.davit.await.Await;
import io.davit.e2e.Checkout;
import io.davit.e2e.RunningCommand;
import io.davit.e2e.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A replica of the application. It keeps its directory, its ports and its log across restarts. */
final class ShopProcess implements AutoCloseable {

    static final String JAVA =
            "\"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx400m -Djava.io.tmpdir=. -jar ";

    private final Terminal terminal = Checkout.newTerminal();
    private final int port = freePort();
    private final int managementPort = freePort();
    private final String options;
    private @Nullable RunningCommand running;

    ShopProcess(Path directory, String options) throws IOException, InterruptedException {
        this.options = options;
        terminal.run("cd " + Files.createDirectories(directory));
        terminal.run("export KUBECONFIG=" + directory.resolve("data/kubeconfig"));
        terminal.run("export KUBECACHEDIR=" + directory.resolve("kubectl"));
    }

    static int freePort() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A terminal in its directory, with the administrator's kubeconfig. */
    Terminal terminal() {
        return terminal;
    }

    /** Returns when Actuator reports that it is ready. */
    void start(Path jar) throws IOException {
        RunningCommand started = terminal.start(
                "exec %s%s --davit.server.port=%d --server.address=127.0.0.1 --server.port=%d %s >>log 2>&1"
                        .formatted(JAVA, quote(jar), port, managementPort, options));
        running = started;
        try {
            Await.atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofMillis(500))
                    .failFast(() -> !started.process().isAlive())
                    .until(this::isReady);
        } catch (RuntimeException e) {
            throw new AssertionError("the application is not ready:\n" + log(), e);
        }
    }

    private boolean isReady() throws IOException, InterruptedException {
        return terminal.run("curl -s --noproxy '*' -m 10 http://127.0.0.1:%d/actuator/health/readiness || true"
                        .formatted(managementPort))
                .contains("\"UP\"");
    }

    void apply(String manifests) throws IOException, InterruptedException {
        terminal.run("printf %%s %s | kubectl apply -f -".formatted(quote(manifests)));
    }

    void awaitReady(String objects) throws IOException, InterruptedException {
        terminal.run(
                "kubectl wait --for=condition=Ready --timeout=2m %1$s || { kubectl get -o yaml %1$s | tail -n 100; tail -n 50 log; false; }"
                        .formatted(objects));
    }

    String log() throws IOException {
        return Files.readString(terminal.directory().resolve("log"));
    }

    void kill() throws IOException {
        Objects.requireNonNull(running).process().destroyForcibly();
        close();
    }

    @Override
    public void close() throws IOException {
        if (running != null) {
            running.close();
            running = null;
        }
    }
}
