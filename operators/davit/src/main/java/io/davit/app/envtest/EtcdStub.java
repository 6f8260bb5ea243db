package io.davit.app.envtest;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/**
 * An etcd stub that only serves the health check that envtest waits for before starting the API server. Objects are
 * kept in the API server's memory.
 *
 * <p>It uses no libraries, so that it is ready before envtest's second poll.
 */
public final class EtcdStub {

    private static final String LISTEN_CLIENT_URLS_FLAG = "listen-client-urls";
    private static final int DEFAULT_PORT = 2379;
    private static final int TIMEOUT_MILLIS = 1000;
    private static final String HEALTHY_RESPONSE =
            "HTTP/1.0 200 OK\r\nContent-Type: application/json\r\n\r\n{\"health\":\"true\"}";
    private static final String NOT_IMPLEMENTED_RESPONSE =
            "HTTP/1.0 501 Not Implemented\r\n\r\nDavit's etcd stub only serves /health";

    private EtcdStub() {}

    /** Accepts etcd's flags and listens on loopback, on the port in {@code --listen-client-urls}. */
    public static void main(String... flags) throws IOException {
        var _ = start(flags);
    }

    /** Like {@link #main}, but serves until the result is closed. */
    public static AutoCloseable start(String... flags) throws IOException {
        ServerSocket server = new ServerSocket(parsePort(flags), 0, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().name("etcd").start(() -> serve(server));
        return server;
    }

    private static void serve(ServerSocket server) {
        try (server) {
            while (true) {
                respond(server.accept());
            }
        } catch (IOException closed) {
            // the test has finished
        }
    }

    private static int parsePort(String... flags) {
        for (int i = 0; i < flags.length; i++) {
            int equals = flags[i].indexOf('=');
            String name = equals < 0 ? flags[i] : flags[i].substring(0, equals);
            if (name.endsWith(LISTEN_CLIENT_URLS_FLAG) && (equals >= 0 || i + 1 < flags.length)) {
                String urls = equals < 0 ? flags[i + 1] : flags[i].substring(equals + 1);
                return URI.create(urls.split(",")[0]).getPort();
            }
        }
        return DEFAULT_PORT;
    }

    private static void respond(Socket client) {
        try (client) {
            client.setSoTimeout(TIMEOUT_MILLIS);
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.ISO_8859_1));
            String request = lines.readLine();
            String header = request;
            while (header != null && !header.isEmpty()) {
                header = lines.readLine();
            }
            String response =
                    request != null && request.startsWith("GET /health") ? HEALTHY_RESPONSE : NOT_IMPLEMENTED_RESPONSE;
            client.getOutputStream().write(response.getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            // the client retries
        }
    }
}
