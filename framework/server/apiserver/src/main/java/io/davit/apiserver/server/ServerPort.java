package io.davit.apiserver.server;

import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.WebServerException;
import org.springframework.context.Lifecycle;
import org.springframework.http.server.reactive.HttpHandler;

/** The server's TCP port, which may open later and close earlier than the rest of the server. */
public final class ServerPort implements Lifecycle, AutoCloseable {

    private final NettyReactiveWebServerFactory factory;
    private final DrainingHandler handler;
    private final String address;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private volatile int number;
    private volatile @Nullable WebServer webServer;
    private @Nullable Socket reservation;

    /** @param number 0 for any free port */
    public ServerPort(NettyReactiveWebServerFactory factory, HttpHandler handler, String address, int number) {
        this.factory = factory;
        this.handler = new DrainingHandler(handler);
        this.address = address;
        this.number = number;
        factory.addServerCustomizers(server -> server.bindAddress(this::socketAddress)
                .doOnChannelInit((observer, channel, remote) -> connections.add(channel)));
    }

    private InetSocketAddress socketAddress() {
        return new InetSocketAddress(address, number);
    }

    /** Binds the port without accepting connections, so that its number is known and a conflict is found early. */
    public void reserve() {
        try {
            reservation = new Socket(Proxy.NO_PROXY);
            reservation.setReuseAddress(true);
            reservation.bind(socketAddress());
            number = reservation.getLocalPort();
        } catch (IOException e) {
            throw new WebServerException("cannot bind " + socketAddress(), e);
        }
    }

    public int number() {
        return number;
    }

    @Override
    public void start() {
        WebServer created = factory.getWebServer(handler);
        close();
        created.start();
        number = created.getPort();
        webServer = created;
    }

    /** Keeps serving, but tells each client to open a new connection for its next request. */
    public void drain() {
        handler.drain();
    }

    @Override
    public void stop() {
        stopAfterWrites(Duration.ZERO);
    }

    /** Stops accepting connections, waits for the running writes, and then closes all connections. */
    public void stopAfterWrites(Duration timeout) {
        WebServer running = webServer;
        webServer = null;
        if (running == null) {
            return;
        }
        drain();
        running.stop();
        try {
            handler.awaitWrites(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        var unused = connections.close();
    }

    @Override
    public boolean isRunning() {
        return webServer != null;
    }

    /** Releases the reservation. */
    @Override
    public void close() {
        try {
            if (reservation != null) {
                reservation.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
