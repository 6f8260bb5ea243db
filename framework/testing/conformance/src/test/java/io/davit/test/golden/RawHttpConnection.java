package io.davit.test.golden;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.SSLContext;

/** An HTTP/1.1 connection that sends requests verbatim. The JDK's client rejects some paths and headers under test. */
final class RawHttpConnection implements AutoCloseable {

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private boolean reusable = true;

    RawHttpConnection(URI server, SSLContext tls, Duration timeout) throws IOException {
        int port = server.getPort();
        socket = "https".equals(server.getScheme())
                ? tls.getSocketFactory().createSocket(server.getHost(), port)
                : new Socket(server.getHost(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) timeout.toMillis());
        in = new BufferedInputStream(socket.getInputStream());
        out = new BufferedOutputStream(socket.getOutputStream());
    }

    void send(String method, String path, Map<String, List<String>> headers, byte[] body) throws IOException {
        StringBuilder head = new StringBuilder(method).append(' ').append(path).append(" HTTP/1.1\r\n");
        head.append("Host: ")
                .append(socket.getInetAddress().getHostAddress())
                .append(':')
                .append(socket.getPort())
                .append("\r\n");
        headers.forEach((name, values) -> values.forEach(
                value -> head.append(name).append(": ").append(value).append("\r\n")));
        if (body.length > 0 || List.of("POST", "PUT", "PATCH").contains(method)) {
            head.append("Content-Length: ").append(body.length).append("\r\n");
        }
        out.write(head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
        out.write(body);
        out.flush();
    }

    RawResponse readResponse(String method) throws IOException {
        RawResponse head = readHead();
        boolean empty = method.equals("HEAD") || head.statusCode() == 204 || head.statusCode() == 304;
        return empty
                ? head
                : new RawResponse(
                        head.statusCode(), head.headers(), openBody(head).readAllBytes());
    }

    /** Reads the status line and headers, and skips 1xx responses. */
    RawResponse readHead() throws IOException {
        while (true) {
            int code = Integer.parseInt(readLine().split(" ", 3)[1]);
            Map<String, List<String>> headers = new LinkedHashMap<>();
            for (String line = readLine(); !line.isEmpty(); line = readLine()) {
                int colon = line.indexOf(':');
                headers.computeIfAbsent(line.substring(0, colon).toLowerCase(Locale.ROOT), n -> new ArrayList<>())
                        .add(line.substring(colon + 1).strip());
            }
            RawResponse response = new RawResponse(code, headers, new byte[0]);
            reusable = !response.header("connection").equalsIgnoreCase("close");
            if (code >= 200 || code == 101) {
                return response;
            }
        }
    }

    InputStream openBody(RawResponse head) {
        if (head.header("transfer-encoding").equalsIgnoreCase("chunked")) {
            return new ChunkedBody();
        }
        String length = head.header("content-length");
        if (length.isEmpty()) {
            reusable = false;
            return in;
        }
        return new FixedLengthBody(Long.parseLong(length));
    }

    void disableReadTimeout() throws IOException {
        socket.setSoTimeout(0);
    }

    boolean isReusable() {
        return reusable;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) {
                throw new EOFException("the server closed the connection");
            }
            if (b != '\r') {
                line.write(b);
            }
        }
        return line.toString(StandardCharsets.ISO_8859_1);
    }

    /** A body with a {@code Content-Length}. */
    private final class FixedLengthBody extends InputStream {

        private long remaining;

        private FixedLengthBody(long length) {
            remaining = length;
        }

        @Override
        public int read() throws IOException {
            if (remaining == 0) {
                return -1;
            }
            remaining--;
            return in.read();
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            if (remaining == 0) {
                return -1;
            }
            int read = in.read(bytes, from, (int) Math.min(length, remaining));
            remaining -= Math.max(read, 0);
            return read;
        }
    }

    /** A body with chunked transfer encoding. */
    private final class ChunkedBody extends InputStream {

        private long remaining;
        private boolean finished;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            if (remaining == 0 && !finished) {
                nextChunk();
            }
            if (finished) {
                return -1;
            }
            int read = in.read(bytes, from, (int) Math.min(length, remaining));
            if (read < 0) {
                throw new EOFException("the server closed the connection within a chunk");
            }
            remaining -= read;
            if (remaining == 0) {
                readLine();
            }
            return read;
        }

        private void nextChunk() throws IOException {
            remaining = Long.parseLong(readLine().split(";", 2)[0].strip(), 16);
            if (remaining == 0) {
                finished = true;
                while (!readLine().isEmpty()) {
                    reusable = true; // Trailers are ignored.
                }
            }
        }
    }
}
