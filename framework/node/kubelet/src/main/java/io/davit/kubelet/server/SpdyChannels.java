package io.davit.kubelet.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The streams of an exec or attach session over SPDY, each identified by a header. */
final class SpdyChannels implements ExecChannels {

    private static final List<String> PROTOCOLS = List.of("v4.channel.k8s.io");
    private static final long STREAM_CREATION_TIMEOUT_SECONDS = 30;

    private final KubeletExchange exchange;
    private final Map<String, SpdyStreams.Stream> streamsByType = new HashMap<>();

    private SpdyChannels(KubeletExchange exchange) {
        this.exchange = exchange;
    }

    /** Waits until the client has opened these streams. */
    static SpdyChannels open(KubeletExchange exchange, ProtocolUpgrade upgrade, Set<String> names)
            throws IOException, InterruptedException {
        SpdyStreams opened = new SpdyStreams(exchange.writer());
        upgrade.upgradeToSpdy(PROTOCOLS, opened);
        SpdyChannels channels = new SpdyChannels(exchange);
        while (!channels.streamsByType.keySet().containsAll(names)) {
            SpdyStreams.Stream next = opened.poll(STREAM_CREATION_TIMEOUT_SECONDS);
            if (next == null) {
                throw new IOException("timed out waiting for client to create streams");
            }
            channels.streamsByType.put(next.header("streamtype"), next);
        }
        return channels;
    }

    @Override
    public InputStream inputStream(String name) {
        SpdyStreams.Stream stream = streamsByType.get(name);
        return stream == null ? InputStream.nullInputStream() : stream.in();
    }

    @Override
    public OutputStream outputStream(String name) {
        SpdyStreams.Stream stream = streamsByType.get(name);
        return stream == null ? OutputStream.nullOutputStream() : stream.out();
    }

    @Override
    public void close() throws IOException {
        for (SpdyStreams.Stream stream : streamsByType.values()) {
            stream.close();
        }
        ProtocolUpgrade.awaitClose(exchange.writer().channel());
    }
}
