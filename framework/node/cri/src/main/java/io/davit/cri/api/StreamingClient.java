package io.davit.cri.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.kubelet.access.ExecStreams;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Connects a client's streams to a process or a port, through the runtime's streaming server. */
public final class StreamingClient {

    private static final ObjectMapper JSON_MAPPER = new ObjectMapper();
    private static final Duration RESIZE_POLL_INTERVAL = Duration.ofMillis(100);
    private static final String STREAM_TYPE_HEADER = "streamtype";

    private final CriClient cri;

    public StreamingClient(CriClient cri) {
        this.cri = cri;
    }

    /** Runs a command and returns its exit code. */
    public int exec(String container, List<String> command, ExecStreams streams) throws IOException {
        return runSession(
                cri.exec(container, command, streams.stdinRequested(), streams.tty()),
                streams,
                streams.stdinRequested());
    }

    /**
     * @param stdin whether the container's stdin is open
     */
    public void attach(String container, ExecStreams streams, boolean stdin) throws IOException {
        boolean input = stdin && streams.stdinRequested();
        runSession(cri.attach(container, input, streams.tty()), streams, input);
    }

    public void portForward(String sandbox, int port, InputStream in, OutputStream out) throws IOException {
        ByteArrayOutputStream error = new ByteArrayOutputStream();
        try (SpdyClient client = SpdyClient.connect(cri.portForward(sandbox), "portforward.k8s.io")) {
            client.openStream(
                            Map.of(STREAM_TYPE_HEADER, "error", "port", Integer.toString(port), "requestid", "0"),
                            error)
                    .close();
            OutputStream data = client.openStream(
                    Map.of(STREAM_TYPE_HEADER, "data", "port", Integer.toString(port), "requestid", "0"), out);
            pumpStreams(client, List.of(() -> copyAndClose(in, data)));
        }
        if (error.size() > 0) {
            String message = error.toString(UTF_8);
            throw new ConnectException(message.replaceFirst("^error forwarding port [^:]*: ", ""));
        }
    }

    private static int runSession(URI url, ExecStreams streams, boolean input) throws IOException {
        ByteArrayOutputStream statusJson = new ByteArrayOutputStream();
        try (SpdyClient client = SpdyClient.connect(url, "v4.channel.k8s.io")) {
            List<Runnable> senders = new ArrayList<>();
            client.openStream(Map.of(STREAM_TYPE_HEADER, "error"), statusJson);
            if (input) {
                OutputStream stdin = client.openStream(Map.of(STREAM_TYPE_HEADER, "stdin"), null);
                senders.add(() -> copyAndClose(streams.in(), stdin));
            }
            client.openStream(Map.of(STREAM_TYPE_HEADER, "stdout"), streams.out());
            if (streams.tty()) {
                OutputStream sizes = client.openStream(Map.of(STREAM_TYPE_HEADER, "resize"), null);
                senders.add(() -> sendTerminalResizes(streams.terminalSize(), sizes));
            } else {
                client.openStream(Map.of(STREAM_TYPE_HEADER, "stderr"), streams.err());
            }
            pumpStreams(client, senders);
        }
        return parseExitCode(statusJson.toByteArray());
    }

    private static void pumpStreams(SpdyClient client, List<Runnable> senders) throws IOException {
        List<Thread> threads = senders.stream()
                .map(Thread.ofVirtual().name("stream-input")::start)
                .toList();
        try {
            client.receiveUntilClosed();
        } finally {
            threads.forEach(Thread::interrupt);
        }
    }

    private static int parseExitCode(byte[] statusJson) throws IOException {
        if (statusJson.length == 0) {
            throw new IOException("the container runtime closed the connection");
        }
        JsonNode status = JSON_MAPPER.readTree(statusJson);
        if (status.path("reason").asText().equals("NonZeroExitCode")) {
            return status.at("/details/causes/0/message").asInt(1);
        }
        if (!status.path("status").asText().equals("Success")) {
            throw new IOException(status.path("message").asText().replaceFirst("^Internal error occurred: ", ""));
        }
        return 0;
    }

    private static void copyAndClose(InputStream from, OutputStream to) {
        try (to) {
            from.transferTo(to);
        } catch (IOException e) {
            // One side has disconnected, which the receiving thread also detects.
        }
    }

    private static void sendTerminalResizes(Supplier<ExecStreams.TerminalSize> size, OutputStream to) {
        try {
            for (ExecStreams.TerminalSize sent = null; ; Thread.sleep(RESIZE_POLL_INTERVAL)) {
                ExecStreams.TerminalSize now = size.get();
                if (!now.equals(sent)) {
                    to.write("{\"Width\":%d,\"Height\":%d}\n"
                            .formatted(now.width(), now.height())
                            .getBytes(UTF_8));
                    sent = now;
                }
            }
        } catch (IOException | InterruptedException e) {
            // The process has exited.
        }
    }
}
