package io.davit.apiserver;

import io.davit.apiserver.published.KubernetesEndpoints;
import io.davit.apiserver.published.KubernetesEndpoints.Address;
import io.davit.apiserver.server.LocalCalls;
import io.davit.apiserver.server.ServerPort;
import io.davit.apiserver.server.ServerTls;
import io.davit.registry.Registry;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.BeanFactory;

/** What Davit's own components need from a server in their process, beyond the public API. */
public final class ServerInternals {

    private static final Duration WRITE_GRACE_PERIOD = Duration.ofSeconds(10);

    private final DavitServerOptions options;
    private final BeanFactory beans;
    private final ServerPort port;
    private final Runnable markLeaseStopping;
    private final CompletableFuture<Void> listening = new CompletableFuture<>();

    ServerInternals(DavitServerOptions options, BeanFactory beans, Runnable markLeaseStopping) {
        this.markLeaseStopping = markLeaseStopping;
        this.options = options;
        this.beans = beans;
        this.port = beans.getBean(ServerPort.class);
    }

    public static ServerInternals of(DavitServer server) {
        return server.internals();
    }

    /** Accepts connections. */
    public void openPort() {
        port.start();
        listening.complete(null);
    }

    /** Tells the clients and the other servers that this one is about to stop. It still serves them. */
    public void announceShutdown() {
        port.drain();
        markLeaseStopping.run();
    }

    /** Disconnects all clients but those in the process, once their running writes have finished. */
    public void closePort() {
        port.stopAfterWrites(WRITE_GRACE_PERIOD);
    }

    /** Runs an action as soon as the port is open. */
    public void whenListening(Runnable action) {
        var unused = listening.thenRun(action);
    }

    /** Publishes a relay as the endpoint of the {@code kubernetes} Service, if this is a single server on loopback. */
    public void advertiseRelay(InetSocketAddress relay) {
        if (!options.store().isShared() && options.advertised().isEmpty()) {
            KubernetesEndpoints.publish(
                    beans.getBean(Registry.class), List.of(new Address(relay.getHostString(), relay.getPort())));
        }
    }

    /** Returns the name that a client of the server's own CA must request; empty if any will do. */
    public String tlsServerName() {
        return options.publicCredential() == null ? "" : ServerTls.INTERNAL_NAME;
    }

    /** Returns the in-process transport for controllers. */
    public LocalCalls localCalls() {
        return beans.getBean(LocalCalls.class);
    }
}
