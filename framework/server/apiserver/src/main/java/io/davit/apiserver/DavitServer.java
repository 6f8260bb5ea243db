package io.davit.apiserver;

import io.davit.apiserver.application.HostedApplication;
import io.davit.apiserver.discovery.Health;
import io.davit.apiserver.metrics.Exposition;
import io.davit.apiserver.published.KubernetesEndpoints;
import io.davit.apiserver.published.KubernetesEndpoints.Address;
import io.davit.apiserver.replicas.ServerLease;
import io.davit.apiserver.server.ServerPort;
import io.davit.model.internal.CarrierWatchdog;
import io.davit.pki.Keyring;
import io.davit.pki.Kubeconfig;
import io.davit.pki.PkiException;
import io.davit.registry.Registry;
import io.davit.registry.network.AllocationRepairController;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;

/** A running API server. It serves requests from the time {@link #start} returns until it is closed. */
public final class DavitServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DavitServer.class);

    private final DavitServerOptions options;
    private final ConfigurableApplicationContext context;
    private final CertificateRenewal certificateRenewal;
    private final ServerPort port;
    private final ServerInternals internals;
    private @Nullable ServerLease lease;
    private @Nullable AllocationRepairController allocationRepair;

    private DavitServer(DavitServerOptions options, ConfigurableApplicationContext context) {
        this.options = options;
        this.context = context;
        this.port = context.getBean(ServerPort.class);
        this.internals = new ServerInternals(options, context, this::markLeaseStopping);
        this.certificateRenewal = CertificateRenewal.start(options.keyring());
    }

    /** Starts a server with the given options. */
    public static DavitServer start(DavitServerOptions options) {
        CarrierWatchdog.start();
        DavitServer server = new DavitServer(options, ServerContext.start(options));
        try {
            if (options.application() == null) {
                server.internals.openPort();
            } else {
                server.port.reserve();
            }
            server.publishAddress();
            return server;
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private void publishAddress() {
        Address address = new Address(options.advertised(), port());
        if (options.store().isShared()) {
            HostedApplication application = options.application();
            lease = ServerLease.acquire(
                    registry(),
                    address,
                    application == null ? Map.of() : application.leaseAnnotations(port()),
                    options.keyring().accountKeys(),
                    options.clock());
        } else {
            KubernetesEndpoints.publish(registry(), address.ip().isEmpty() ? List.of() : List.of(address));
        }
        ServerLease currentLease = lease;
        allocationRepair = registry().freeUnused(() -> currentLease == null || currentLease.isLeader());
    }

    private void markLeaseStopping() {
        if (lease != null) {
            lease.markStopping();
        }
    }

    ServerInternals internals() {
        return internals;
    }

    public int port() {
        return port.number();
    }

    /** Returns the URL for clients on this machine. */
    public URI url() {
        return switch (options.address()) {
            case "0.0.0.0" -> urlForHost("127.0.0.1");
            case "::" -> urlForHost("::1");
            default -> urlForHost(options.address());
        };
    }

    /** Returns the URL that is advertised to clients on other machines. */
    public URI advertisedUrl() {
        return options.advertised().isEmpty() ? url() : urlForHost(options.advertised());
    }

    private URI urlForHost(String host) {
        return URI.create("https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port());
    }

    /**
     * Returns the administrator's kubeconfig for this machine. It holds the current certificate and does not follow
     * renewals.
     */
    public Kubeconfig kubeconfig() {
        return createKubeconfig(url());
    }

    private Kubeconfig createKubeconfig(URI address) {
        Keyring keyring = options.keyring();
        return new Kubeconfig(
                address, keyring.authority(), keyring.administrator(), "default", internals.tlsServerName());
    }

    /**
     * Writes the administrator's kubeconfig, and rewrites it whenever certificates are renewed.
     *
     * @param address the server URL to put in the kubeconfig
     * @throws PkiException if the file cannot be written, or is not this server's kubeconfig
     */
    public void keepKubeconfig(Path file, URI address) {
        createKubeconfig(address).writeTo(file);
        options.keyring().whenRenewed(() -> rewriteKubeconfig(file, address));
    }

    private void rewriteKubeconfig(Path file, URI address) {
        try {
            createKubeconfig(address).writeTo(file);
            LOG.info("renewed the certificates and rewrote {}", file);
        } catch (PkiException e) {
            LOG.warn(
                    "renewed the certificates but failed to rewrite the kubeconfig: {}. It is rewritten at the next start",
                    e.getMessage());
        }
    }

    public DavitServerOptions options() {
        return options;
    }

    public Registry registry() {
        return context.getBean(Registry.class);
    }

    /** Returns the health checks of the server and of the components that run with it. */
    public Health health() {
        return context.getBean(Health.class);
    }

    /** Returns the metrics served at {@code /metrics}. */
    public Exposition metrics() {
        return context.getBean(Exposition.class);
    }

    /** Closes open watches and stops the server. The store stays open. */
    @Override
    public void close() {
        certificateRenewal.close();
        if (allocationRepair != null) {
            allocationRepair.close();
        }
        if (lease != null) {
            lease.close();
        }
        context.close();
    }
}
