package io.davit.cri.api;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.DeflaterOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A SPDY client for the runtime's streaming server. It blocks instead of buffering, so a slow reader applies
 * backpressure to the container.
 *
 * <p>SPDY is used because the WebSocket protocol of containerd 1.x cannot close stdin. Kubernetes needs only a subset:
 * streams with a few headers, data frames, and no flow control.
 */
final class SpdyClient implements AutoCloseable {

    private static final int CONTROL_VERSION_3 = 0x8003_0000;
    private static final int SYN_STREAM = 1;
    private static final int SYN_REPLY = 2;
    private static final int RST_STREAM = 3;
    private static final int FIN_FLAG = 1 << 24;
    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final ByteArrayOutputStream compressedHeaders = new ByteArrayOutputStream();
    private final DataOutputStream headerDeflater =
            new DataOutputStream(new DeflaterOutputStream(compressedHeaders, true));
    private final Map<Integer, OutputStream> receiversByStreamId = new HashMap<>();
    private final Set<Integer> streamIdsAwaitingReply = new HashSet<>();
    private int nextStreamId = 1;

    private SpdyClient(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        this.out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 64 * 1024));
    }

    static SpdyClient connect(URI url, String protocol) throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.setTcpNoDelay(true);
            socket.connect(new InetSocketAddress(url.getHost(), url.getPort()), CONNECT_TIMEOUT_MILLIS);
            SpdyClient client = new SpdyClient(socket);
            client.upgrade(url, protocol);
            return client;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private void upgrade(URI url, String protocol) throws IOException {
        out.writeBytes("POST " + url.getRawPath() + " HTTP/1.1\r\nHost: " + url.getRawAuthority()
                + "\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: " + protocol
                + "\r\nContent-Length: 0\r\n\r\n");
        out.flush();
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
            head.append((char) in.readUnsignedByte());
        }
        if (!head.toString().startsWith("HTTP/1.1 101")) {
            throw new IOException(
                    "the runtime's streaming server responded with " + head.substring(0, head.indexOf("\r")));
        }
    }

    /**
     * Opens a stream and waits until the server has accepted it.
     *
     * @param receiver receives the stream's data during {@link #receiveUntilClosed}; null to discard it
     * @return the stream for sending data; closing it half-closes the SPDY stream
     */
    OutputStream openStream(Map<String, String> streamHeaders, @Nullable OutputStream receiver) throws IOException {
        int stream = nextStreamId;
        nextStreamId += 2;
        if (receiver != null) {
            receiversByStreamId.put(stream, receiver);
        }
        headerDeflater.writeInt(streamHeaders.size());
        for (Map.Entry<String, String> header : streamHeaders.entrySet()) {
            for (String text : List.of(header.getKey(), header.getValue())) {
                headerDeflater.writeInt(text.length());
                headerDeflater.writeBytes(text);
            }
        }
        headerDeflater.flush();
        // The stream ID is followed by the associated stream and the priority, both unset.
        byte[] frame = ByteBuffer.allocate(10 + compressedHeaders.size())
                .putInt(stream)
                .putInt(0)
                .putShort((short) 0)
                .put(compressedHeaders.toByteArray())
                .array();
        compressedHeaders.reset();
        sendFrame(CONTROL_VERSION_3 | SYN_STREAM, 0, frame, 0, frame.length);
        streamIdsAwaitingReply.add(stream);
        while (!streamIdsAwaitingReply.isEmpty()) {
            receiveFrame();
        }
        return new DataFrameOutputStream(stream);
    }

    /** Dispatches data to the receivers until their streams or the connection are closed. */
    void receiveUntilClosed() throws IOException {
        try {
            while (!receiversByStreamId.isEmpty()) {
                receiveFrame();
            }
        } catch (EOFException closed) {
            receiversByStreamId.clear();
        }
    }

    private void receiveFrame() throws IOException {
        int first = in.readInt();
        int second = in.readInt();
        byte[] payload = new byte[second & 0xff_ffff];
        in.readFully(payload);
        if (first == (CONTROL_VERSION_3 | SYN_REPLY)) {
            streamIdsAwaitingReply.remove(ByteBuffer.wrap(payload).getInt());
        } else if (first == (CONTROL_VERSION_3 | RST_STREAM)) {
            int stream = ByteBuffer.wrap(payload).getInt();
            streamIdsAwaitingReply.remove(stream);
            receiversByStreamId.remove(stream);
        } else if (first > 0) {
            OutputStream receiver =
                    (second & FIN_FLAG) == 0 ? receiversByStreamId.get(first) : receiversByStreamId.remove(first);
            if (receiver != null && payload.length > 0) {
                receiver.write(payload);
                receiver.flush();
            }
        }
    }

    private synchronized void sendFrame(int first, int flags, byte[] payload, int offset, int length)
            throws IOException {
        out.writeInt(first);
        out.writeInt(flags | length);
        out.write(payload, offset, length);
        out.flush();
    }

    private final class DataFrameOutputStream extends OutputStream {

        private final int streamId;

        DataFrameOutputStream(int streamId) {
            this.streamId = streamId;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            sendFrame(streamId, 0, bytes, offset, length);
        }

        @Override
        public void close() throws IOException {
            sendFrame(streamId, FIN_FLAG, new byte[0], 0, 0);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
        headerDeflater.close();
    }
}
