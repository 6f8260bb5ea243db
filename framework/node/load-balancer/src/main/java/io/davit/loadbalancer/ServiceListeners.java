package io.davit.loadbalancer;

import io.davit.operator.cache.Key;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The local listening sockets of Services. */
final class ServiceListeners implements AutoCloseable {

    private static final long RETRY_DELAY_NANOS = Duration.ofMillis(100).toNanos();

    private static final Logger LOG = LoggerFactory.getLogger(ServiceListeners.class);

    private final Map<Key, Map<InetSocketAddress, ServerSocketChannel>> socketsByService = new HashMap<>();

    /**
     * Opens exactly these ports for a Service, or changes nothing if one is unavailable.
     *
     * @param desired the connection handler for each port
     */
    synchronized void sync(Key service, Map<InetSocketAddress, Consumer<SocketChannel>> desired)
            throws PortUnavailableException {
        Map<InetSocketAddress, ServerSocketChannel> existing = socketsByService.getOrDefault(service, Map.of());
        Map<InetSocketAddress, ServerSocketChannel> now = new HashMap<>();
        try {
            for (InetSocketAddress address : desired.keySet()) {
                ServerSocketChannel listener = existing.get(address);
                now.put(address, listener != null ? listener : listen(address, desired.get(address)));
            }
        } catch (PortUnavailableException e) {
            now.values().stream().filter(each -> !existing.containsValue(each)).forEach(ServiceListeners::close);
            throw e;
        }
        existing.forEach((address, socket) -> {
            if (!now.containsKey(address)) {
                close(socket);
            }
        });
        if (now.isEmpty()) {
            socketsByService.remove(service);
        } else {
            socketsByService.put(service, now);
        }
    }

    /** Closes the ports of a Service and returns whether it had any. */
    synchronized boolean close(Key service) {
        Map<InetSocketAddress, ServerSocketChannel> closed = socketsByService.remove(service);
        if (closed != null) {
            closed.values().forEach(ServiceListeners::close);
        }
        return closed != null;
    }

    /** Returns the addresses that other Services use. */
    synchronized Set<String> addressesOfOtherServices(Key service) {
        return socketsByService.entrySet().stream()
                .filter(each -> !each.getKey().equals(service))
                .flatMap(each -> each.getValue().keySet().stream())
                .map(InetSocketAddress::getHostString)
                .collect(Collectors.toSet());
    }

    private static ServerSocketChannel listen(InetSocketAddress address, Consumer<SocketChannel> connectionHandler)
            throws PortUnavailableException {
        ServerSocketChannel socket = null;
        try {
            socket = ServerSocketChannel.open();
            socket.bind(address);
        } catch (IOException e) {
            if (socket != null) {
                close(socket);
            }
            throw PortUnavailableException.of(address.getHostString(), address.getPort(), e);
        }
        ServerSocketChannel listening = socket;
        Thread.ofVirtual().name("balancer " + address).start(() -> acceptConnections(listening, connectionHandler));
        return listening;
    }

    private static void acceptConnections(ServerSocketChannel listening, Consumer<SocketChannel> connectionHandler) {
        while (listening.isOpen()) {
            try {
                SocketChannel client = listening.accept();
                Thread.ofVirtual().name("balancer-client").start(() -> connectionHandler.accept(client));
            } catch (IOException e) {
                if (listening.isOpen()) {
                    LOG.debug("failed to accept a connection: {}", e.toString());
                    LockSupport.parkNanos(RETRY_DELAY_NANOS); // file descriptors may be exhausted
                }
            }
        }
    }

    private static void close(ServerSocketChannel socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("failed to close a port: {}", e.toString());
        }
    }

    @Override
    public synchronized void close() {
        List.copyOf(socketsByService.keySet()).forEach(this::close);
    }
}
