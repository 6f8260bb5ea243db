package io.davit.app.server;

import io.davit.admin.membership.ClusterMember;
import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.files.DataDirectory;
import io.davit.apiserver.security.StaticToken;
import io.davit.app.cli.CommandException;
import io.davit.assembly.Assembly;
import io.davit.assembly.LeaderLeases;
import io.davit.kubelet.KubeletController;
import io.davit.kubelet.NodeIdentities;
import io.davit.locations.location.DefaultLocation;
import io.davit.operator.controller.Controller;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.SharedStore;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.compaction.CompactionSchedule;
import io.davit.storage.embedded.EmbeddedStore;
import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.etcd.EtcdStore;
import io.davit.storage.memory.MemoryStore;
import io.davit.storage.postgresql.PostgresqlOptions;
import io.davit.storage.postgresql.PostgresqlStore;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running Davit server. Opens the data directory, certificates, store and API server in that order, and closes them
 * in reverse.
 *
 * <p>If startup fails, everything opened so far is closed.
 */
public final class RunningServer implements AutoCloseable {

    /** The default cluster IP of the {@code kubernetes} Service. If it has another, the server adds that to its certificate. */
    private static final String DEFAULT_KUBERNETES_SERVICE_IP = "10.0.0.1";

    /** How long to wait for etcd or PostgreSQL, which may start later when machines boot together. */
    private static final Duration DATABASE_TIMEOUT = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(RunningServer.class);

    private final Deque<AutoCloseable> closeables = new ArrayDeque<>();
    private final CompletableFuture<StoreException> storeFailure = new CompletableFuture<>();
    private final CompletableFuture<List<String>> startupFuture = new CompletableFuture<>();
    private @Nullable DavitServer davitServer;
    private @Nullable URI address;
    private @Nullable Path kubeconfig;

    private RunningServer() {}

    /**
     * The startup configuration.
     *
     * @param dataDirectory the data directory; null to write nothing to disk, which requires {@code inMemory}
     * @param kubeconfig where to write the admin kubeconfig; null for the data directory
     * @param historyRetention the history retention period
     * @param controllers the controllers to run
     * @param backupLocation the default backup location; null to disable the backup operator
     * @param openDamaged whether to open a corrupt store at its last readable revision
     * @param optionsCustomizer all other server options
     * @param sharedStore the settings for etcd or PostgreSQL; null to store objects in the data directory
     */
    public record StartupConfig(
            @Nullable Path dataDirectory,
            boolean inMemory,
            int port,
            @Nullable Path kubeconfig,
            Duration historyRetention,
            List<Controller> controllers,
            @Nullable DefaultLocation backupLocation,
            boolean openDamaged,
            ServerAddresses addresses,
            UnaryOperator<DavitServerOptions> optionsCustomizer,
            @Nullable SharedStoreSettings sharedStore) {}

    public static RunningServer launch(StartupConfig config) {
        RunningServer runningServer = new RunningServer();
        try {
            runningServer.start(config, Clock.systemUTC());
            return runningServer;
        } catch (RuntimeException e) {
            try {
                runningServer.close();
            } catch (RuntimeException suppressed) {
                e.addSuppressed(suppressed);
            }
            if (CommandException.isAddressNotAvailable(e)) {
                throw new CommandException(
                        "this machine has no address " + config.addresses().bindAddress()
                                + ": specify a local address with --bind-address",
                        e);
            }
            if (CommandException.isPortInUse(e)) {
                throw new CommandException(
                        "port " + config.port()
                                + " is in use: stop the process that is listening on it, or choose another port with --port",
                        e);
            }
            throw CorruptionHints.addRecoveryHint(e, config.dataDirectory());
        }
    }

    public DavitServer server() {
        return requireStarted(davitServer);
    }

    public URI address() {
        return requireStarted(address);
    }

    public Path kubeconfig() {
        return requireStarted(kubeconfig);
    }

    /**
     * Waits until the cluster is usable: the default ServiceAccount, the aggregated roles, the simulated nodes and the
     * bundled CRDs exist, as far as their controllers run. {@code /readyz} fails until then.
     *
     * @return descriptions of what could not be created; empty if the cluster is ready
     */
    public List<String> awaitReady() {
        return startupFuture
                .applyToEither(storeFailure.thenApply(cause -> List.of("the store")), missing -> missing)
                .join();
    }

    /** Registers a callback for when the running server loses its store permanently. */
    public void onStoreFailure(Consumer<StoreException> callback) {
        var _ = storeFailure.thenAccept(callback);
    }

    /** Stops serving, closes the store, and then unlocks the data directory. */
    @Override
    public void close() {
        while (!closeables.isEmpty()) {
            try {
                closeables.pop().close();
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new CommandException("shutdown failed: " + e.getMessage(), e);
            }
        }
    }

    /** Returns the host names and addresses for the serving certificate. */
    public static HostNames servingHostNames(ServerAddresses serverAddresses) {
        return HostNames.ofApiServer(DEFAULT_KUBERNETES_SERVICE_IP).and(serverAddresses.subjectAltNames());
    }

    private void start(StartupConfig config, Clock clock) {
        HostNames hosts = servingHostNames(config.addresses());
        Path configured = config.dataDirectory();
        DataDirectory directory =
                configured == null ? null : registerCloseable(DataDirectory.open(configured, "--data"));
        SharedStoreSettings shared = config.sharedStore();
        SharedStoreSettings.Postgresql postgresql = shared == null ? null : shared.postgresql();
        EtcdOptions etcd = shared == null || postgresql != null ? null : prepareEtcd(shared, configured);
        CompletableFuture<Store> opening = openStoreAsync(
                () -> postgresql == null ? openStore(config, directory, etcd) : openPostgresql(postgresql.options()));
        Keyring keyring;
        if (directory == null) {
            keyring = Keyring.inMemory(hosts, clock);
        } else if (postgresql == null) {
            keyring = Keyring.open(directory.pkiDirectory(), hosts, clock);
        } else {
            keyring = postgresql.keys().openKeyring(opening.join(), directory.pkiDirectory(), hosts, clock);
        }
        // Generate the admin key in the background: RSA is slow, and the kubeconfig only needs it at the end.
        Thread.ofPlatform().name("administrator").daemon().start(keyring::administrator);
        Store store = opening.join();
        registerCloseable(
                store instanceof SharedStore database
                        ? monitorAndCompact(database, config.historyRetention())
                        : CompactionSchedule.start(store, config.historyRetention()));

        LeaderLeases leases = config.sharedStore() == null
                ? LeaderLeases.DISABLED
                : config.sharedStore().leases();
        RunningOperators operators =
                config.backupLocation() == null ? null : new RunningOperators(config.backupLocation(), leases);
        List<StaticToken> tokens = new ArrayList<>(nodeTokens(config.controllers()));
        if (operators != null) {
            tokens.add(operators.token());
        }
        DavitServerOptions options = config.optionsCustomizer()
                .apply(new DavitServerOptions(
                                store, config.addresses().bindAddress(), config.port(), keyring, List.of(), clock)
                        .withAdvertised(config.addresses().advertiseAddress()));
        if (config.sharedStore() != null && config.sharedStore().member() != null) {
            options = options.withBootstrapTokens(); // other servers join with a bootstrap token
        }
        Assembly assembly = Assembly.startServer(options, config.controllers(), leases, tokens);
        DavitServer server = registerCloseable(assembly.server());
        Path file = config.kubeconfig() == null ? requireStarted(directory).kubeconfigFile() : config.kubeconfig();
        URI serverUrl = config.addresses().isLoopbackOnly() ? server.url() : server.advertisedUrl();
        server.keepKubeconfig(file, serverUrl);
        if (options.bootstrapTokens()) {
            ClusterInfo.publish(server, config.addresses().urlForNodes(serverUrl));
        }
        this.kubeconfig = file.toAbsolutePath().normalize();
        this.address = serverUrl;
        this.davitServer = server;
        var _ = registerCloseable(assembly)
                .startControllers(
                        operators == null
                                ? CompletableFuture.completedFuture(List.of())
                                : registerCloseable(operators).start(assembly, store))
                .thenAccept(startupFuture::complete);
    }

    private static List<StaticToken> nodeTokens(List<Controller> controllers) {
        return controllers.stream()
                .filter(KubeletController.class::isInstance)
                .flatMap(nodes -> ((KubeletController) nodes).nodeIdentities().tokensByNode().entrySet().stream())
                .map(node -> new StaticToken(
                        node.getValue(), Caller.of(NodeIdentities.userName(node.getKey()), NodeIdentities.NODES_GROUP)))
                .toList();
    }

    private AutoCloseable monitorAndCompact(SharedStore store, Duration retention) {
        store.whenLost(storeFailure::complete);
        return store.compactKeeping(retention);
    }

    /** Returns the etcd settings, starting the local member first if there is one. */
    private EtcdOptions prepareEtcd(SharedStoreSettings sharedStore, @Nullable Path data) {
        if (sharedStore.member() == null) {
            return requireStarted(sharedStore.etcd());
        }
        ClusterMember member =
                registerCloseable(ClusterMember.start(sharedStore.member(), requireStarted(data), LOG::warn));
        member.onFailure(storeFailure::complete);
        if (member.isImportPending()) {
            LOG.warn("Importing the objects in {} into the new cluster", data);
            try (Store embedded = EmbeddedStore.open(requireStarted(data).resolve("store"))) {
                new StoreLocation.Etcd(member.etcdOptions()).copyFrom(embedded);
            }
            member.finishImport();
        }
        return member.etcdOptions();
    }

    private static Store openPostgresql(PostgresqlOptions options) {
        return SharedStore.openWhenAvailable(
                () -> PostgresqlStore.open(options),
                DATABASE_TIMEOUT,
                reason -> LOG.warn("Waiting up to a minute for PostgreSQL: {}", reason));
    }

    private static Store openStore(
            StartupConfig config, @Nullable DataDirectory directory, @Nullable EtcdOptions etcd) {
        if (etcd != null) {
            return EtcdStore.open(
                    etcd, DATABASE_TIMEOUT, reason -> LOG.warn("Waiting up to a minute for etcd: {}", reason));
        }
        if (directory == null || config.inMemory()) {
            return MemoryStore.create();
        }
        return config.openDamaged()
                ? EmbeddedStore.openReadable(directory.storeDirectory(), LOG::warn)
                : EmbeddedStore.open(directory.storeDirectory());
    }

    /** Opens the store asynchronously, in parallel with loading the certificates. */
    private CompletableFuture<Store> openStoreAsync(Supplier<Store> opener) {
        CompletableFuture<Store> opening = CompletableFuture.supplyAsync(
                opener, task -> Thread.ofPlatform().name("open-store").start(task));
        closeables.push(() -> opening.handle((store, failed) -> Optional.ofNullable(store))
                .join()
                .ifPresent(Store::close));
        return opening;
    }

    private <T extends AutoCloseable> T registerCloseable(T component) {
        closeables.push(component);
        return component;
    }

    private static <T> T requireStarted(@Nullable T component) {
        if (component == null) {
            throw new IllegalStateException("not started");
        }
        return component;
    }
}
