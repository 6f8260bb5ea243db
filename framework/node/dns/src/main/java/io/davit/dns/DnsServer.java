package io.davit.dns;

import io.davit.model.internal.Loopback;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;

/** Serves DNS on one port, over UDP and TCP. */
final class DnsServer implements AutoCloseable {

    private static final Logger LOG = System.getLogger(DnsServer.class.getName());

    private static final int MAX_MESSAGE_SIZE = 65_535;
    private static final int DEFAULT_UDP_PAYLOAD_SIZE = 512;
    private static final int TCP_READ_TIMEOUT_MILLIS = 10_000;
    private static final int MAX_CONNECTIONS = 100;
    private static final int MAX_FORWARDED_QUERIES = 1_000;
    private static final int MAX_BIND_ATTEMPTS = 20;

    private final DatagramSocket udpSocket;
    private final ServerSocket tcpSocket;
    private final DnsQueryHandler dnsQueryHandler;
    private final Semaphore forwardPermits = new Semaphore(MAX_FORWARDED_QUERIES);
    private final Semaphore connectionPermits = new Semaphore(MAX_CONNECTIONS);
    private volatile BooleanSupplier readinessCheck = () -> false;
    private volatile boolean ready;

    private DnsServer(DatagramSocket udpSocket, ServerSocket tcpSocket, DnsQueryHandler dnsQueryHandler) {
        this.udpSocket = udpSocket;
        this.tcpSocket = tcpSocket;
        this.dnsQueryHandler = dnsQueryHandler;
    }

    /**
     * @param port 0 picks a port that is free for both protocols
     */
    static DnsServer open(int port, DnsQueryHandler dnsQueryHandler) throws IOException {
        return open(Loopback.ipv4(port), dnsQueryHandler);
    }

    static DnsServer open(InetSocketAddress address, DnsQueryHandler dnsQueryHandler) throws IOException {
        int port = address.getPort();
        for (int attempts = 1; ; attempts++) {
            ServerSocket connections = new ServerSocket(port, MAX_CONNECTIONS, address.getAddress());
            try {
                DatagramSocket datagrams = new DatagramSocket(connections.getLocalSocketAddress());
                DnsServer server = new DnsServer(datagrams, connections, dnsQueryHandler);
                Thread.ofVirtual().name("dns-udp").start(server::serveUdp);
                Thread.ofVirtual().name("dns-tcp").start(server::serveTcp);
                return server;
            } catch (BindException e) {
                connections.close();
                if (port != 0 || attempts == MAX_BIND_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    InetSocketAddress address() {
        return (InetSocketAddress) tcpSocket.getLocalSocketAddress();
    }

    /** Sets the readiness check. Until it first passes, clients get a temporary failure. */
    void setReadinessCheck(BooleanSupplier readinessCheck) {
        this.readinessCheck = readinessCheck;
    }

    private boolean isReady() {
        if (!ready) {
            ready = readinessCheck.getAsBoolean();
        }
        return ready;
    }

    private void serveUdp() {
        byte[] buffer = new byte[MAX_MESSAGE_SIZE];
        while (!udpSocket.isClosed()) {
            try {
                DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
                udpSocket.receive(packet);
                byte[] request = Arrays.copyOf(buffer, packet.getLength());
                if (!dnsQueryHandler.hasUpstream()) {
                    replyOverUdp(request, packet.getSocketAddress());
                } else if (forwardPermits.tryAcquire()) {
                    Thread.ofVirtual()
                            .name("dns-query")
                            .start(() -> replyAndReleasePermit(request, packet.getSocketAddress()));
                }
            } catch (IOException e) {
                if (!udpSocket.isClosed()) {
                    LOG.log(Level.DEBUG, "Failed to respond to a UDP query", e);
                }
            }
        }
    }

    private void replyAndReleasePermit(byte[] request, SocketAddress client) {
        try {
            replyOverUdp(request, client);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Failed to respond to a UDP query", e);
        } finally {
            forwardPermits.release();
        }
    }

    private void replyOverUdp(byte[] request, SocketAddress client) throws IOException {
        byte[] response = buildResponse(request, false);
        if (response != null) {
            udpSocket.send(new DatagramPacket(response, response.length, client));
        }
    }

    private void serveTcp() {
        while (!tcpSocket.isClosed()) {
            try {
                Socket client = tcpSocket.accept();
                if (connectionPermits.tryAcquire()) {
                    Thread.ofVirtual().name("dns-client").start(() -> serveTcpConnection(client));
                } else {
                    client.close();
                }
            } catch (IOException e) {
                if (!tcpSocket.isClosed()) {
                    LOG.log(Level.DEBUG, "Failed to accept a connection", e);
                    LockSupport.parkNanos(100_000_000); // file descriptors may be exhausted
                }
            }
        }
    }

    private void serveTcpConnection(Socket client) {
        try (client) {
            client.setSoTimeout(TCP_READ_TIMEOUT_MILLIS);
            DataInputStream in = new DataInputStream(client.getInputStream());
            DataOutputStream out = new DataOutputStream(client.getOutputStream());
            while (!tcpSocket.isClosed()) {
                byte[] request = new byte[in.readUnsignedShort()];
                in.readFully(request);
                byte[] response = buildResponse(request, true);
                if (response == null) {
                    return;
                }
                byte[] framed = new byte[response.length + 2];
                framed[0] = (byte) (response.length >> 8);
                framed[1] = (byte) response.length;
                System.arraycopy(response, 0, framed, 2, response.length);
                out.write(framed);
            }
        } catch (IOException e) {
            LOG.log(Level.TRACE, "A client disconnected", e);
        } finally {
            connectionPermits.release();
        }
    }

    /**
     * Returns the response, or null if the bytes are not a query. An oversized UDP response is truncated, so that the
     * client retries over TCP.
     */
    private byte @Nullable [] buildResponse(byte[] request, boolean overTcp) {
        try {
            Message query = new Message(request);
            OPTRecord options = query.getOPT();
            int maxSize = overTcp
                    ? MAX_MESSAGE_SIZE
                    : options == null
                            ? DEFAULT_UDP_PAYLOAD_SIZE
                            : Math.max(DEFAULT_UDP_PAYLOAD_SIZE, options.getPayloadSize());
            return dnsQueryHandler
                    .handle(query, isReady())
                    .map(each -> each.toWire(maxSize))
                    .orElse(null);
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "Received a malformed message", e);
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        udpSocket.close();
        tcpSocket.close();
    }
}
