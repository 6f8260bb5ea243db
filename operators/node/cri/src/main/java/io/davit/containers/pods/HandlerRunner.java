package io.davit.containers.pods;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.containers.cri.CriClient;
import io.davit.containers.cri.CriException;
import io.davit.containers.cri.GrpcConnection;
import io.davit.pki.ClientTls;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.GRPCAction;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.Probe;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs the probes and lifecycle hooks of one container. Each method returns the failure message, or empty on success.
 */
record HandlerRunner(CriClient cri, Container container, String id, String podAddress) {

    private static final int LONGEST_RESPONSE = 10 * 1024;

    /**
     * @throws CriException if the runtime is unavailable, which does not count as a probe failure
     */
    Optional<String> probe(Probe probe) {
        Duration timeout = Duration.ofSeconds(Objects.requireNonNullElse(probe.getTimeoutSeconds(), 1));
        try {
            if (probe.getExec() != null) {
                return exec(probe.getExec(), timeout);
            }
            if (probe.getHttpGet() != null) {
                int status = get(probe.getHttpGet(), timeout);
                return status >= 200 && status < 400
                        ? Optional.empty()
                        : Optional.of("HTTP probe failed with statuscode: " + status);
            }
            if (probe.getGrpc() != null) {
                return grpc(probe.getGrpc(), timeout);
            }
            connect(probe.getTcpSocket().getHost(), probe.getTcpSocket().getPort(), timeout)
                    .close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    Optional<String> hook(LifecycleHandler hook, Duration timeout) throws InterruptedException {
        try {
            if (hook.getExec() != null) {
                return exec(hook.getExec(), timeout);
            }
            if (hook.getHttpGet() != null) {
                get(hook.getHttpGet(), timeout);
            } else if (hook.getSleep() != null) {
                Thread.sleep(Duration.ofSeconds(Math.min(hook.getSleep().getSeconds(), timeout.toSeconds())));
            }
            return Optional.empty();
        } catch (IOException | CriException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private Optional<String> exec(ExecAction action, Duration timeout) {
        try {
            CriClient.Executed result = cri.execSync(id, action.getCommand(), timeout);
            return result.exitCode() == 0 ? Optional.empty() : Optional.of(result.output());
        } catch (CriException e) {
            if (e.isUnavailable()) {
                throw e;
            }
            return Optional.of(
                    e.isTimeout()
                            ? "command timed out: \"%s\" timed out after %ds"
                                    .formatted(String.join(" ", action.getCommand()), timeout.toSeconds())
                            : String.valueOf(e.getMessage()));
        }
    }

    private Optional<String> grpc(GRPCAction action, Duration timeout) {
        try {
            return GrpcConnection.isServing(
                            new InetSocketAddress(podAddress, action.getPort()), action.getService(), timeout)
                    ? Optional.empty()
                    : Optional.of("service unhealthy (responded with \"NOT_SERVING\")");
        } catch (CriException e) {
            return Optional.of(
                    "failed to connect service \"%s:%d\": %s".formatted(podAddress, action.getPort(), e.getMessage()));
        }
    }

    /**
     * Sends a GET over a raw socket, because the JDK's HTTP clients reject a {@code Host} header and keep connections
     * open.
     */
    private int get(HTTPGetAction action, Duration timeout) throws IOException {
        try (Socket plain = connect(action.getHost(), action.getPort(), timeout);
                Socket socket = "HTTPS".equals(action.getScheme())
                        ? ClientTls.trustingAnybody(null)
                                .getSocketFactory()
                                .createSocket(plain, podAddress, plain.getPort(), true)
                        : plain) {
            socket.getOutputStream()
                    .write(request(action, plain.getInetAddress().getHostAddress() + ":" + plain.getPort())
                            .getBytes(UTF_8));
            InputStream in = socket.getInputStream();
            String start = new String(in.readNBytes("HTTP/1.1 200".length()), UTF_8);
            if (!start.matches("HTTP/1\\.[01] \\d{3}")) {
                throw new IOException("malformed HTTP response \"" + start + "\"");
            }
            finish(in);
            return Integer.parseInt(start.substring(start.length() - 3));
        }
    }

    /** Drains a short response, because servers log an error if the connection is closed early. */
    private static void finish(InputStream response) {
        try {
            response.readNBytes(LONGEST_RESPONSE);
        } catch (IOException e) {
            // The status code has already been read.
        }
    }

    private static String request(HTTPGetAction action, String authority) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(
                Map.of("Host", authority, "User-Agent", "kube-probe/1.36", "Accept", "*/*", "Connection", "close"));
        action.getHttpHeaders()
                .forEach(header -> headers.put(
                        header.getName(),
                        Objects.toString(header.getValue(), "").replaceAll("[\r\n]", " ")));
        String path = Objects.requireNonNullElse(action.getPath(), "")
                .replace(" ", "%20")
                .replaceAll("[\r\n]", "");
        StringBuilder request = new StringBuilder("GET " + (path.startsWith("/") ? "" : "/") + path + " HTTP/1.1\r\n");
        headers.forEach(
                (name, value) -> request.append(name).append(": ").append(value).append("\r\n"));
        return request.append("\r\n").toString();
    }

    private Socket connect(@Nullable String host, IntOrString port, Duration timeout) throws IOException {
        InetSocketAddress address =
                new InetSocketAddress(host == null || host.isEmpty() ? podAddress : host, number(port));
        int millis = (int) Math.min(Integer.MAX_VALUE, timeout.toMillis());
        Socket socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.connect(address, millis);
            socket.setSoTimeout(millis);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw new IOException(
                    "dial tcp %s:%d: connect: %s"
                            .formatted(
                                    address.getHostString(),
                                    address.getPort(),
                                    String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT)),
                    e);
        }
    }

    private int number(IntOrString port) throws IOException {
        return port.getIntVal() != null
                ? port.getIntVal()
                : container.getPorts().stream()
                        .filter(each -> port.getStrVal().equals(each.getName()))
                        .findFirst()
                        .orElseThrow(
                                () -> new IOException("the container has no port named \"" + port.getStrVal() + "\""))
                        .getContainerPort();
    }
}
