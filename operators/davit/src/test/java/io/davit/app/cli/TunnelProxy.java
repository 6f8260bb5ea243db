package io.davit.app.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.davit.model.internal.Loopback;
import io.davit.port.TcpProxy;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.Base64;
import java.util.List;

/** An HTTP proxy that requires {@link #BASIC_CREDENTIALS}, and an open SOCKS5 proxy. Every tunnel leads to one local port. */
final class TunnelProxy implements AutoCloseable {

    static final String BASIC_CREDENTIALS = "ada:secret";

    private static final int SOCKS_VERSION = 5;

    private final TcpProxy proxy;

    TunnelProxy(int targetPort) {
        proxy = TcpProxy.start(Loopback.ipv4(0), () -> List.of(targetPort), TunnelProxy::handleHandshake);
    }

    String address() {
        return "127.0.0.1:" + proxy.port();
    }

    private static boolean handleHandshake(Socket client) throws IOException {
        DataInputStream in = new DataInputStream(client.getInputStream());
        return in.readByte() == SOCKS_VERSION ? handleSocksHandshake(in, client) : handleHttpConnect(in, client);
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

    @Override
    public void close() {
        proxy.close();
    }
}
