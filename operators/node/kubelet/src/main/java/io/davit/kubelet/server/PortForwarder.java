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

    private final PodAccess access;
    private final Pod pod;

    PortForwarder(PodAccess access, Pod pod) {
        this.access = access;
        this.pod = pod;
    }

    void serve(KubeletExchange request) throws IOException, InterruptedException {
        ProtocolUpgrade upgrade = new ProtocolUpgrade(request);
        if (!upgrade.isWebSocket()) {
            SpdyStreams streams = new SpdyStreams(request.writer());
            upgrade.toSpdy(SPDY_PROTOCOLS, streams);
            serve(streams);
        } else if (upgrade.offers(WebSocketTunnel.SPDY)) {
            SpdyStreams streams = new SpdyStreams(request.writer());
            upgrade.toWebSocket(
                    List.of(WebSocketTunnel.SPDY), new WebSocketTunnel(), ProtocolUpgrade.spdyCodec(), streams);
            serve(streams);
        } else {
            List<Integer> ports = request.parameters("port").stream()
                    .map(PortForwarder::parsePort)
                    .toList();
            if (ports.isEmpty()) {
                throw HttpStatusException.badRequest("query parameter \"port\" is required");
            }
            serve(ports, WebSocketChannels.open(request, upgrade));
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
                    connections.execute(() -> connect(data ? next : other, data ? other : next));
                }
            }
        } finally {
            connections.shutdownNow();
        }
    }

    private void connect(SpdyStreams.Stream data, SpdyStreams.Stream errors) {
        try (errors;
                data) {
            connect(parsePort(data.header("port")), data.in(), data.out(), errors.out());
        } catch (IOException | HttpStatusException e) {
            // the client disconnected, or its request was invalid
        }
    }

    private void connect(int port, InputStream in, OutputStream out, OutputStream errors) throws IOException {
        try {
            access.portForward(pod, port, in, out);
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
                OutputStream out = channels.out(2 * i);
                OutputStream errors = channels.out(2 * i + 1);
                byte[] number = {(byte) port, (byte) (port >> 8)};
                out.write(number);
                errors.write(number);
                InputStream in = channels.in(2 * i);
                connections.execute(() -> {
                    try {
                        connect(port, in, out, errors);
                    } catch (IOException e) {
                        // the client disconnected
                    }
                });
            }
        }
    }
}
