package io.davit.apiserver;

import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLServerSocket;

/** An extension API server without resources, which echoes the data of upgraded connections. */
final class EchoExtensionServer implements AutoCloseable {

    private static final String EMPTY_RESOURCE_LIST_JSON =
            "{\"kind\": \"APIResourceList\", \"groupVersion\": \"weather.example.com/v1\", \"resources\": []}";

    private final SSLServerSocket serverSocket;
    private volatile String lastUpgradeRequest = "";

    /** @param clientCa the CA that verifies client certificates */
    EchoExtensionServer(X509Certificate clientCa) throws IOException {
        Keyring keyring = Keyring.inMemory(HostNames.of(List.of("localhost")), Clock.systemUTC());
        serverSocket = (SSLServerSocket) ClientTls.trusting(List.of(clientCa), keyring.serving())
                .getServerSocketFactory()
                .createServerSocket(0, 10, InetAddress.getLoopbackAddress());
        serverSocket.setNeedClientAuth(true);
        Thread.ofVirtual().start(this::acceptConnections);
    }

    int port() {
        return serverSocket.getLocalPort();
    }

    /** Returns the request line and headers of the last upgrade request. */
    String lastUpgradeRequest() {
        return lastUpgradeRequest;
    }

    private void acceptConnections() {
        while (!serverSocket.isClosed()) {
            try {
                Socket client = serverSocket.accept();
                Thread.ofVirtual().start(() -> serve(client));
            } catch (IOException e) {
                // The server was closed.
            }
        }
    }

    private void serve(Socket client) {
        try (client) {
            String head = readHead(client.getInputStream());
            if (head.toLowerCase(Locale.ROOT).contains("upgrade: echo")) {
                lastUpgradeRequest = head;
                send(client, "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: echo\r\n\r\n");
                client.getInputStream().transferTo(client.getOutputStream());
            } else {
                send(
                        client,
                        "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                                .formatted(EMPTY_RESOURCE_LIST_JSON.length(), EMPTY_RESOURCE_LIST_JSON));
            }
        } catch (IOException e) {
            // The client disconnected.
        }
    }

    private static void send(Socket client, String text) throws IOException {
        client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Reads up to the first empty line. */
    static String readHead(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        for (int next = in.read(); next >= 0; next = in.read()) {
            head.append((char) next);
            if (head.indexOf("\r\n\r\n") >= 0) {
                break;
            }
        }
        return head.toString();
    }

    @Override
    public void close() throws IOException {
        serverSocket.close();
    }
}
