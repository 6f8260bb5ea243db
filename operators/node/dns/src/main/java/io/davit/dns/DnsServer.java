package io.davit.dns;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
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

    private static final int LARGEST = 65_535;
    private static final int SMALL = 512;
    private static final int PATIENCE = 10_000;
    private static final int CONNECTIONS = 100;
    private static final int FORWARDED = 1_000;
    private static final int TRIES = 20;

    private final DatagramSocket datagrams;
    private final ServerSocket connections;
    private final DnsQueryHandler dnsQueryHandler;
    private final Semaphore waiting = new Semaphore(FORWARDED);
    private final Semaphore free = new Semaphore(CONNECTIONS);
    private volatile BooleanSupplier known = () -> false;
    private volatile boolean ready;

    private DnsServer(DatagramSocket datagrams, ServerSocket connections, DnsQueryHandler dnsQueryHandler) {
        this.datagrams = datagrams;
        this.connections = connections;
        this.dnsQueryHandler = dnsQueryHandler;
    }

    /**
     * @param port 0 picks a port that is free for both protocols
     */
    static DnsServer open(int port, DnsQueryHandler dnsQueryHandler) throws IOException {
        return open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), dnsQueryHandler);
    }

    static DnsServer open(InetSocketAddress address, DnsQueryHandler dnsQueryHandler) throws IOException {
        int port = address.getPort();
        for (int tries = 1; ; tries++) {
            ServerSocket connections = new ServerSocket(port, CONNECTIONS, address.getAddress());
            try {
                DatagramSocket datagrams = new DatagramSocket(connections.getLocalSocketAddress());
                DnsServer server = new DnsServer(datagrams, connections, dnsQueryHandler);
                Thread.ofVirtual().name("dns-udp").start(server::datagrams);
                Thread.ofVirtual().name("dns-tcp").start(server::connections);
                return server;
            } catch (BindException e) {
                connections.close();
                if (port != 0 || tries == TRIES) {
                    throw e;
                }
            }
        }
    }

    InetSocketAddress address() {
        return (InetSocketAddress) connections.getLocalSocketAddress();
    }

    /** Sets the readiness check. Until it first passes, clients get a temporary failure. */
    void answerWhen(BooleanSupplier known) {
        this.known = known;
    }

    private boolean isReady() {
        if (!ready) {
            ready = known.getAsBoolean();
        }
        return ready;
    }

    private void datagrams() {
        byte[] buffer = new byte[LARGEST];
        while (!datagrams.isClosed()) {
            try {
                DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
                datagrams.receive(packet);
                byte[] question = Arrays.copyOf(buffer, packet.getLength());
                if (!dnsQueryHandler.forwards()) {
                    reply(question, packet.getSocketAddress());
                } else if (waiting.tryAcquire()) {
                    Thread.ofVirtual().name("dns-query").start(() -> replyLater(question, packet.getSocketAddress()));
                }
            } catch (IOException e) {
                if (!datagrams.isClosed()) {
                    LOG.log(Level.DEBUG, "Failed to respond to a UDP query", e);
                }
            }
        }
    }

    private void replyLater(byte[] question, SocketAddress client) {
        try {
            reply(question, client);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Failed to respond to a UDP query", e);
        } finally {
            waiting.release();
        }
    }

    private void reply(byte[] question, SocketAddress client) throws IOException {
        byte[] answer = answer(question, false);
        if (answer != null) {
            datagrams.send(new DatagramPacket(answer, answer.length, client));
        }
    }

    private void connections() {
        while (!connections.isClosed()) {
            try {
                Socket client = connections.accept();
                if (free.tryAcquire()) {
                    Thread.ofVirtual().name("dns-client").start(() -> serve(client));
                } else {
                    client.close();
                }
            } catch (IOException e) {
                if (!connections.isClosed()) {
                    LOG.log(Level.DEBUG, "Failed to accept a connection", e);
                    LockSupport.parkNanos(100_000_000); // file descriptors may be exhausted
                }
            }
        }
    }

    private void serve(Socket client) {
        try (client) {
            client.setSoTimeout(PATIENCE);
            DataInputStream in = new DataInputStream(client.getInputStream());
            DataOutputStream out = new DataOutputStream(client.getOutputStream());
            while (!connections.isClosed()) {
                byte[] question = new byte[in.readUnsignedShort()];
                in.readFully(question);
                byte[] answer = answer(question, true);
                if (answer == null) {
                    return;
                }
                byte[] framed = new byte[answer.length + 2];
                framed[0] = (byte) (answer.length >> 8);
                framed[1] = (byte) answer.length;
                System.arraycopy(answer, 0, framed, 2, answer.length);
                out.write(framed);
            }
        } catch (IOException e) {
            LOG.log(Level.TRACE, "A client disconnected", e);
        } finally {
            free.release();
        }
    }

    /**
     * Returns the response, or null if the bytes are not a query. An oversized UDP response is truncated, so that the
     * client retries over TCP.
     */
    private byte @Nullable [] answer(byte[] question, boolean connected) {
        try {
            Message query = new Message(question);
            OPTRecord options = query.getOPT();
            int room = connected ? LARGEST : options == null ? SMALL : Math.max(SMALL, options.getPayloadSize());
            return dnsQueryHandler
                    .to(query, isReady())
                    .map(each -> each.toWire(room))
                    .orElse(null);
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "Received a malformed message", e);
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        datagrams.close();
        connections.close();
    }
}
