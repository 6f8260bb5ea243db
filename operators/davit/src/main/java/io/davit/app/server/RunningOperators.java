package io.davit.app.server;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.security.StaticToken;
import io.davit.assembly.Assembly;
import io.davit.assembly.BackgroundStarter;
import io.davit.assembly.BundledManifests;
import io.davit.assembly.LeaderLeases;
import io.davit.assembly.LocalClients;
import io.davit.backup.BackupOperators;
import io.davit.backup.OrphanedPodCleaner;
import io.davit.crds.Manifests;
import io.davit.etcd.EtcdOperators;
import io.davit.etcd.repository.EmbeddedStoreSnapshotter;
import io.davit.locations.location.DefaultLocation;
import io.davit.operator.Events;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.cluster.ControllerTokens;
import io.davit.operator.runtime.cluster.OperatorBeans;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.cluster.Settings;
import io.davit.operator.runtime.connection.Connections;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.registry.request.Caller;
import io.davit.storage.CheckpointStore;
import io.davit.storage.Page;
import io.davit.storage.Store;
import io.davit.storage.Subscription;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/**
 * Runs the backup and etcd snapshot operators in the API server's process, connected over HTTP. Their CRDs are
 * installed at startup, but the operators only start with the first custom resource, so they cost nothing if unused.
 */
final class RunningOperators implements AutoCloseable {

    private static final String OPERATOR_NAME = "davit-backup";
    private static final String CUSTOM_RESOURCE_KEY_PREFIX = "/registry/davit.io/";

    /** The operators' identity. Backup and restore need access to everything. */
    private static final Caller OPERATOR_USER =
            new Caller(OPERATOR_NAME, "", List.of("system:masters", Caller.OWN_OPERATORS_GROUP), Map.of());

    /** The scratch directory for test restores of etcd snapshots. */
    private static final Path SCRATCH_DIRECTORY = Path.of(System.getProperty("java.io.tmpdir"));

    private static final int MAX_CONCURRENT_RUNS = 1;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    private final String token = UUID.randomUUID().toString();
    private final DefaultLocation defaultLocation;
    private final LeaderLeases leases;
    private final BackgroundStarter starter = new BackgroundStarter("operators");
    private final CompletableFuture<List<String>> crdInstallation = new CompletableFuture<>();

    RunningOperators(DefaultLocation defaultLocation, LeaderLeases leases) {
        this.defaultLocation = defaultLocation;
        this.leases = leases;
    }

    /** Returns the operators' bearer token, which is valid for the life of the process. */
    StaticToken token() {
        return new StaticToken(token, OPERATOR_USER);
    }

    /** @return completes when the CRDs are installed, or with a description of them if that has failed */
    CompletableFuture<List<String>> start(Assembly assembly, Store store) {
        starter.start(
                () -> installAndStartOperators(assembly, store),
                () -> crdInstallation.complete(List.of("the backup CRDs")));
        return crdInstallation;
    }

    private Runnable installAndStartOperators(Assembly assembly, Store store) throws InterruptedException {
        DavitServer server = assembly.server();
        Stream.of(
                        Manifests.ofBackups(),
                        Manifests.ofEtcdSnapshots(),
                        Manifests.ofAccess(BackupOperators.class),
                        Manifests.ofAccess(EtcdOperators.class))
                .flatMap(manifests -> BundledManifests.parse(manifests).stream())
                .forEach(object -> BundledManifests.apply(server.registry(), object, OPERATOR_NAME, true));
        crdInstallation.complete(List.of());
        awaitFirstCustomResource(store);
        KubernetesJson json = new KubernetesJson();
        KubernetesClient client = Connections.clientBuilder(LocalClients.config(server, token, "kube-system"), json)
                .build();
        ClusterClient api = ClusterClient.of(client);
        OperatorCluster cluster = null;
        try {
            OperatorClock clock = new OperatorClock(Clock.systemUTC());
            Events events = new EventRecorder(new ApiClient(client, json, REQUEST_TIMEOUT), clock).from(OPERATOR_NAME);
            MeterRegistry registry = assembly.meters();
            BackupOperators backup =
                    BackupOperators.of(client, api, events, defaultLocation, MAX_CONCURRENT_RUNS, clock, registry);
            EtcdOperators etcd = EtcdOperators.of(
                    client,
                    api,
                    events,
                    defaultLocation,
                    store instanceof CheckpointStore embedded ? new EmbeddedStoreSnapshotter(embedded) : null,
                    SCRATCH_DIRECTORY,
                    clock,
                    registry);
            cluster = createOperatorCluster(
                    client,
                    json,
                    clock,
                    registry,
                    Stream.concat(backup.controllers().stream(), etcd.controllers().stream()));
            cluster.start();
            OrphanedPodCleaner podCleaner = new OrphanedPodCleaner(client, api);
            podCleaner.start();
            OperatorCluster started = cluster;
            return () -> {
                podCleaner.close();
                started.close();
                etcd.close();
            };
        } finally {
            if (cluster == null) {
                client.close();
            } else if (!cluster.isStarted()) {
                cluster.close();
            }
        }
    }

    private static void awaitFirstCustomResource(Store store) throws InterruptedException {
        Page existing = store.list(CUSTOM_RESOURCE_KEY_PREFIX, null, 1, 0);
        if (existing.entries().isEmpty()) {
            CountDownLatch written = new CountDownLatch(1);
            try (Subscription _ =
                    store.watch(CUSTOM_RESOURCE_KEY_PREFIX, existing.revision(), change -> written.countDown())) {
                written.await();
            }
        }
    }

    private OperatorCluster createOperatorCluster(
            KubernetesClient client,
            KubernetesJson json,
            OperatorClock clock,
            MeterRegistry registry,
            Stream<Object> operators) {
        Map<OperatorPlan, Object> plans = new HashMap<>();
        operators.forEach(operator -> plans.put(OperatorPlan.of(operator.getClass()), operator));
        return new OperatorCluster(
                OPERATOR_NAME,
                client,
                json,
                settings(),
                clock,
                new Telemetry(ObservationRegistry.NOOP, registry),
                new OperatorBeans(plans, List.of(), List.of()));
    }

    private Settings settings() {
        return new Settings(
                Set.of(),
                4,
                Duration.ofMinutes(2),
                REQUEST_TIMEOUT,
                Duration.ofSeconds(2),
                new Settings.Retry(Duration.ofSeconds(1), Duration.ofMinutes(1), 2),
                leases.leaseSettings(OPERATOR_NAME),
                ControllerTokens.NONE);
    }

    @Override
    public void close() {
        starter.close();
    }
}
