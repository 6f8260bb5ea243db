package io.davit.standalone;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.application.HostedApplication;
import io.davit.apiserver.application.HostedApplication.Response;
import io.davit.apiserver.security.StaticToken;
import io.davit.assembly.Assembly;
import io.davit.assembly.HostAddress;
import io.davit.assembly.LeaderLeases;
import io.davit.assembly.LocalClients;
import io.davit.controllers.ControlPlane;
import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.boot.StartFailure;
import io.davit.operator.runtime.explain.ExplainServer;
import io.davit.operator.runtime.leaderelection.LeaseTimes;
import io.davit.registry.Registry;
import io.davit.registry.request.Caller;
import io.davit.scheduler.Scheduler;
import io.davit.standalone.chart.ApplicationAccount;
import io.davit.standalone.chart.PackagedChart;
import io.davit.standalone.chart.ServedResources;
import io.davit.standalone.release.Installer;
import io.davit.standalone.release.Release;
import io.davit.standalone.release.ReleaseController;
import io.davit.standalone.replica.ExplainEndpoint;
import io.davit.standalone.replica.LocalWebhooks;
import io.davit.standalone.replica.Replica;
import io.davit.standalone.replica.ReplicaClient;
import io.davit.standalone.replica.WebhookRouter;
import io.davit.starter.launch.ServerLauncher;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Starts the application's API server with a closed port, and connects it to the application. */
final class StandaloneServer implements ServerLauncher, HostedApplication, AutoCloseable {

    private static final LeaseTimes LEASE_TIMES =
            new LeaseTimes(Duration.ofSeconds(15), Duration.ofSeconds(10), Duration.ofSeconds(2));

    /** The parts that need the server. It receives no request before they exist. */
    record Parts(
            Assembly assembly,
            Set<GroupResource> unserved,
            Supplier<List<Replica>> replicas,
            Installer installer,
            ReleaseController releases,
            WebhookRouter webhooks,
            ExplainEndpoint explain,
            ReplicaClient client) {}

    private final String token = UUID.randomUUID().toString();
    private final StandaloneProperties properties;
    private final List<PackagedChart> charts;
    private final List<ObjectNode> objects;
    private final Release release;
    private final LocalWebhooks localWebhooks;
    private final Supplier<ExplainServer> reports;
    private String host = "";
    private volatile @Nullable Parts parts;

    StandaloneServer(
            StandaloneProperties properties,
            List<PackagedChart> charts,
            List<ObjectNode> objects,
            LocalWebhooks localWebhooks,
            Supplier<ExplainServer> reports) {
        this.properties = properties;
        this.charts = charts;
        this.objects = objects;
        this.release = Release.of(chart().version(), objects);
        this.localWebhooks = localWebhooks;
        this.reports = reports;
    }

    @Override
    public DavitServer launch(DavitServerOptions options) {
        host = advertisedHost(options.address());
        if (!options.store().isInHeap()) {
            // The data directory then has all the keys that replicas on etcd must share.
            options.keyring().accountKeys().signing();
        }
        Assembly assembly = Assembly.startServer(
                options.withApplication(this).withServiceAccounts(),
                controllers(),
                options.store().isShared() ? LeaderLeases.enabled(LEASE_TIMES) : LeaderLeases.DISABLED,
                List.of(new StaticToken(
                        token, Caller.serviceAccount(ApplicationAccount.NAMESPACE, ApplicationAccount.NAME))));
        try {
            parts = createParts(assembly);
            // Beans can then read while they are created. Other releases keep serving until this one has all its beans.
            if (!hasOtherReleases()) {
                install(null); // the webhooks need a client, and so this server
            }
            return assembly.server();
        } catch (RuntimeException e) {
            assembly.server().close();
            throw e;
        }
    }

    private Parts createParts(Assembly assembly) {
        DavitServer server = assembly.server();
        Registry registry = server.registry();
        registry.catchUp();
        // A store that was copied from a shared one has Leases that never expire.
        Supplier<List<Replica>> replicas =
                () -> registry.store().isShared() ? Replica.listRunning(registry) : List.of();
        Installer installer = new Installer(registry, release, objects);
        ReplicaClient client = new ReplicaClient(server.options().keyring());
        return new Parts(
                assembly,
                properties.workloads()
                        ? Set.of()
                        : ServedResources.findUnserved(registry, charts, properties.additionalResources()),
                replicas,
                installer,
                new ReleaseController(
                        installer,
                        () -> replicas.get().stream()
                                .filter(replica -> !replica.stopping())
                                .map(Replica::release)
                                .toList(),
                        properties.rollbackDelay()),
                new WebhookRouter(installer, localWebhooks, replicas, client),
                new ExplainEndpoint(reports, host + ":" + server.port(), replicas, client),
                client);
    }

    private List<Controller> controllers() {
        return properties.workloads()
                ? Stream.of(
                                ControlPlane.controllers(),
                                ControlPlane.workloads(),
                                List.<Controller>of(new Scheduler(Scheduler.DEFAULT_SCHEDULER_NAME)))
                        .flatMap(List::stream)
                        .toList()
                : ControlPlane.genericControllers();
    }

    /** Returns an IP address, with which a client is free to request any server name. */
    private String advertisedHost(String bindAddress) {
        try {
            InetAddress address =
                    InetAddress.getByName(Objects.requireNonNullElse(properties.advertiseAddress(), bindAddress));
            if (address.isAnyLocalAddress()) {
                address = InetAddress.getByName(HostAddress.detect(name -> false));
            }
            return address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
        } catch (IOException e) {
            throw new StartFailure(
                    "The address of this replica is unknown: " + e.getMessage(),
                    "Correct davit.server.address or davit.standalone.advertise-address.");
        }
    }

    /** Returns whether replicas of another release would be affected by an installation. */
    boolean hasOtherReleases() {
        return !parts().replicas().get().stream().map(Replica::release).allMatch(release::equals);
    }

    /** Installs this release unless a newer one is in charge, and returns whether it is installed. */
    boolean install() {
        return install(localWebhooks.configuration());
    }

    private boolean install(@Nullable JsonNode webhooks) {
        try {
            return parts().releases().reconcile(webhooks);
        } catch (ApiException e) {
            throw new StartFailure(
                    "The release %s cannot be installed: %s".formatted(release, e.getMessage()),
                    "Correct the object. If a CRD lacks a stored version, first run the release that serves both versions, until it has migrated the objects.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    Parts parts() {
        return Objects.requireNonNull(parts, "the server has not started");
    }

    PackagedChart chart() {
        return PackagedChart.ofApplication(charts);
    }

    Config clientConfig(DavitServer server) {
        if (parts == null) {
            throw new StartFailure(
                    "A standalone application cannot declare its own DavitServer bean.",
                    "Use a DavitServerCustomizer instead.");
        }
        return LocalClients.config(server, token, ApplicationAccount.NAMESPACE);
    }

    @Override
    public boolean serves(ResourceDefinition resource) {
        return !parts().unserved().contains(resource.groupResource());
    }

    @Override
    public JsonNode admissionWebhooks(boolean mutating) {
        return parts().webhooks().admissionWebhooks(mutating);
    }

    @Override
    public Response review(String path, byte[] review, Duration timeout) {
        return parts().webhooks().review(path, review, timeout);
    }

    @Override
    public Response handle(String method, String path, byte[] body) {
        return path.startsWith(WebhookRouter.PATH_PREFIX)
                ? parts().webhooks().handle(method, path, body)
                : parts().explain().handle(path);
    }

    @Override
    public Map<String, String> leaseAnnotations(int port) {
        return Replica.annotations(release, host + ":" + port);
    }

    @Override
    public void close() {
        if (parts != null) {
            parts.client().close();
        }
    }
}
