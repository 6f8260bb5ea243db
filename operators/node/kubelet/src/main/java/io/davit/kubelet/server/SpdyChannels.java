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
    private static final long TIMEOUT_SECONDS = 30;

    private final KubeletExchange request;
    private final Map<String, SpdyStreams.Stream> streams = new HashMap<>();

    private SpdyChannels(KubeletExchange request) {
        this.request = request;
    }

    /** Waits until the client has opened these streams. */
    static SpdyChannels open(KubeletExchange request, ProtocolUpgrade upgrade, Set<String> names)
            throws IOException, InterruptedException {
        SpdyStreams opened = new SpdyStreams(request.writer());
        upgrade.toSpdy(PROTOCOLS, opened);
        SpdyChannels channels = new SpdyChannels(request);
        while (!channels.streams.keySet().containsAll(names)) {
            SpdyStreams.Stream next = opened.poll(TIMEOUT_SECONDS);
            if (next == null) {
                throw new IOException("timed out waiting for client to create streams");
            }
            channels.streams.put(next.header("streamtype"), next);
        }
        return channels;
    }

    @Override
    public InputStream in(String name) {
        SpdyStreams.Stream stream = streams.get(name);
        return stream == null ? InputStream.nullInputStream() : stream.in();
    }

    @Override
    public OutputStream out(String name) {
        SpdyStreams.Stream stream = streams.get(name);
        return stream == null ? OutputStream.nullOutputStream() : stream.out();
    }

    @Override
    public void close() throws IOException {
        for (SpdyStreams.Stream stream : streams.values()) {
            stream.close();
        }
        ProtocolUpgrade.awaitClose(request.writer().channel());
    }
}
