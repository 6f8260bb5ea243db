package io.davit.kubelet.server;

import io.davit.kubelet.access.PodAccess;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Multiplexes port-forward connections to a pod over one client connection. Each has a data stream and an error stream.
 *
 * <p>With SPDY, including SPDY tunneled over a WebSocket, the client opens streams on demand. The older WebSocket
 * protocol has one connection for each port in the query.
 */
final class PortForwarder {

    private static final List<String> SPDY_PROTOCOLS = List.of("portforward.k8s.io");

    private final PodAccess podAccess;
    private final Pod pod;

    PortForwarder(PodAccess podAccess, Pod pod) {
        this.podAccess = podAccess;
        this.pod = pod;
    }

    void serve(KubeletExchange exchange) throws IOException, InterruptedException {
        ProtocolUpgrade upgrade = new ProtocolUpgrade(exchange);
        if (!upgrade.isWebSocket()) {
            SpdyStreams streams = new SpdyStreams(exchange.writer());
            upgrade.upgradeToSpdy(SPDY_PROTOCOLS, streams);
            serve(streams);
        } else if (upgrade.isProtocolOffered(WebSocketTunnel.SPDY_SUBPROTOCOL)) {
            SpdyStreams streams = new SpdyStreams(exchange.writer());
            upgrade.upgradeToWebSocket(
                    List.of(WebSocketTunnel.SPDY_SUBPROTOCOL),
                    new WebSocketTunnel(),
                    ProtocolUpgrade.newSpdyCodec(),
                    streams);
            serve(streams);
        } else {
            List<Integer> ports = exchange.parameters("port").stream()
                    .map(PortForwarder::parsePort)
                    .toList();
            if (ports.isEmpty()) {
                throw HttpStatusException.badRequest("query parameter \"port\" is required");
            }
            serve(ports, WebSocketChannels.open(exchange, upgrade));
        }
    }

    private static int parsePort(String text) {
        if (text.matches("\\d{1,5}") && Integer.parseInt(text) > 0 && Integer.parseInt(text) < 1 << 16) {
            return Integer.parseInt(text);
        }
        throw HttpStatusException.badRequest("unable to parse \"" + text + "\" as a port");
    }

    /** Serves streams until the client disconnects, which interrupts this thread and closes all its connections. */
    private void serve(SpdyStreams streams) throws InterruptedException {
        ExecutorService connections = Executors.newVirtualThreadPerTaskExecutor();
        try {
            Map<String, SpdyStreams.Stream> waiting = new HashMap<>();
            while (true) {
                SpdyStreams.Stream next = streams.accept();
                SpdyStreams.Stream other = waiting.remove(next.header("requestid"));
                if (other == null) {
                    waiting.put(next.header("requestid"), next);
                } else {
                    boolean data = next.header("streamtype").equals("data");
                    connections.execute(() -> forward(data ? next : other, data ? other : next));
                }
            }
        } finally {
            connections.shutdownNow();
        }
    }

    private void forward(SpdyStreams.Stream data, SpdyStreams.Stream errors) {
        try (errors;
                data) {
            forward(parsePort(data.header("port")), data.in(), data.out(), errors.out());
        } catch (IOException | HttpStatusException e) {
            // the client disconnected, or its request was invalid
        }
    }

    private void forward(int port, InputStream in, OutputStream out, OutputStream errors) throws IOException {
        try {
            podAccess.portForward(pod, port, in, out);
        } catch (InterruptedIOException | InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            errors.write("error forwarding port %d to pod %s, uid %s: %s"
                    .formatted(
                            port, pod.getMetadata().getName(), pod.getMetadata().getUid(), e.getMessage())
                    .getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Serves one pair of channels per port. Each channel starts with its port number. */
    private void serve(List<Integer> ports, WebSocketChannels channels) throws IOException {
        try (channels;
                ExecutorService connections = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < ports.size(); i++) {
                int port = ports.get(i);
                OutputStream out = channels.channelOutputStream(2 * i);
                OutputStream errors = channels.channelOutputStream(2 * i + 1);
                byte[] number = {(byte) port, (byte) (port >> 8)};
                out.write(number);
                errors.write(number);
                InputStream in = channels.channelInputStream(2 * i);
                connections.execute(() -> {
                    try {
                        forward(port, in, out, errors);
                    } catch (IOException e) {
                        // the client disconnected
                    }
                });
            }
        }
    }
}
