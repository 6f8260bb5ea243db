package io.davit.app.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;

/** An HTTP proxy that requires {@link #BASIC_CREDENTIALS}, and an open SOCKS5 proxy. Every tunnel leads to one local port. */
final class TunnelProxy implements AutoCloseable {

    static final String BASIC_CREDENTIALS = "ada:secret";

    private static final int SOCKS_VERSION = 5;

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
    private final int targetPort;

    TunnelProxy(int targetPort) throws IOException {
        this.targetPort = targetPort;
        Thread.startVirtualThread(this::accept);
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException _) {
            // closed
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket server = new Socket(listener.getInetAddress(), targetPort)) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            if (in.readByte() == SOCKS_VERSION ? handleSocksHandshake(in, client) : handleHttpConnect(in, client)) {
                Thread.startVirtualThread(() -> relay(server, client));
                relay(client, server);
            }
        } catch (IOException _) {
            // the client reports it
        }
    }

    private static boolean handleHttpConnect(DataInputStream in, Socket client) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readByte());
        }
        boolean authenticated =
                head.indexOf("Basic " + Base64.getEncoder().encodeToString(BASIC_CREDENTIALS.getBytes(US_ASCII))) >= 0;
        String status = authenticated ? "200 OK" : "407 Proxy Authentication Required\r\nContent-Length: 0";
        client.getOutputStream().write(("HTTP/1.1 " + status + "\r\n\r\n").getBytes(US_ASCII));
        return authenticated;
    }

    private static boolean handleSocksHandshake(DataInputStream in, Socket client) throws IOException {
        in.skipNBytes(in.readByte()); // the authentication methods
        client.getOutputStream().write(new byte[] {SOCKS_VERSION, 0});
        in.skipNBytes(3);
        int address = in.readByte() == 1 ? 4 : in.readByte(); // IPv4, or a name
        in.skipNBytes(address + 2L);
        client.getOutputStream().write(new byte[] {SOCKS_VERSION, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        return true;
    }

    private static void relay(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // either side has closed
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
