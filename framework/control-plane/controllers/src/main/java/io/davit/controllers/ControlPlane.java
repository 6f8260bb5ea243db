package io.davit.controllers;

import io.davit.controllers.accounts.LegacyTokenCleaner;
import io.davit.controllers.accounts.RootCaPublisher;
import io.davit.controllers.accounts.ServiceAccountController;
import io.davit.controllers.accounts.ServiceAccountTokenController;
import io.davit.controllers.bootstrap.BootstrapSigner;
import io.davit.controllers.bootstrap.TokenCleaner;
import io.davit.controllers.certificates.CsrApprovingController;
import io.davit.controllers.certificates.CsrCleanerController;
import io.davit.controllers.certificates.CsrSigningController;
import io.davit.controllers.devices.ResourceClaimController;
import io.davit.controllers.disruption.DisruptionController;
import io.davit.controllers.endpoints.EndpointSliceController;
import io.davit.controllers.endpoints.EndpointSliceMirroringController;
import io.davit.controllers.endpoints.EndpointsController;
import io.davit.controllers.flowcontrol.FlowSchemaStatusController;
import io.davit.controllers.garbagecollector.GarbageCollector;
import io.davit.controllers.jobs.TtlAfterFinishedController;
import io.davit.controllers.namespaces.NamespaceController;
import io.davit.controllers.nodes.AttachDetachController;
import io.davit.controllers.nodes.DeviceTaintEvictionController;
import io.davit.controllers.nodes.EvictionRates;
import io.davit.controllers.nodes.NodeLifecycleController;
import io.davit.controllers.nodes.PodGcController;
import io.davit.controllers.nodes.TaintEvictionController;
import io.davit.controllers.nodes.TtlController;
import io.davit.controllers.quotas.ResourceQuotaController;
import io.davit.controllers.resources.MetadataInformers;
import io.davit.controllers.roles.ClusterRoleAggregationController;
import io.davit.controllers.servicecidrs.ServiceCidrController;
import io.davit.controllers.volumes.EphemeralVolumeController;
import io.davit.controllers.volumes.ExpandController;
import io.davit.controllers.volumes.PersistentVolumeController;
import io.davit.controllers.volumes.PvProtectionController;
import io.davit.controllers.volumes.PvcProtectionController;
import io.davit.controllers.volumes.VacProtectionController;
import io.davit.controllers.workloads.cronjobs.CronJobController;
import io.davit.controllers.workloads.daemonsets.DaemonSetController;
import io.davit.controllers.workloads.deployments.DeploymentController;
import io.davit.controllers.workloads.jobs.JobController;
import io.davit.controllers.workloads.replicas.ReplicaSetController;
import io.davit.controllers.workloads.statefulsets.StatefulSetController;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.cluster.ControllerTokens;
import io.davit.operator.runtime.cluster.OperatorBeans;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.cluster.Settings;
import io.davit.operator.runtime.connection.Connections;
import io.davit.operator.runtime.controller.RunningController;
import io.davit.operator.runtime.metrics.ApiMetrics;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs the controllers of a control plane against one API server, like kube-controller-manager. */
public final class ControlPlane implements AutoCloseable {

    /** The Kubernetes component name, which is also the name of the leader election Lease. */
    public static final String NAME = "kube-controller-manager";

    /** How long {@link #awaitReady()} waits without any progress. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration STARTUP_POLL_INTERVAL = Duration.ofMillis(10);

    /** Shared, so that a restart introspects no class again. */
    private static final KubernetesJson JSON = new KubernetesJson();

    private final OperatorCluster cluster;
    private final CountDownLatch closedLatch = new CountDownLatch(1);

    private ControlPlane(OperatorCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns the controllers that every cluster needs, such as the garbage collector. Certificates are signed only if
     * {@link CsrSigningController#withSigner} provides a CA.
     */
    public static List<Controller> controllers() {
        MetadataInformers objects = new MetadataInformers();
        return Stream.concat(
                        genericControllers(objects).stream(),
                        Stream.of(
                                new PvcProtectionController(objects),
                                new PvProtectionController(),
                                new VacProtectionController(),
                                new ServiceCidrController(),
                                new TtlAfterFinishedController()))
                .toList();
    }

    /** Returns those of the {@link #controllers} that a server without workloads needs. */
    public static List<Controller> genericControllers() {
        return genericControllers(new MetadataInformers());
    }

    private static List<Controller> genericControllers(MetadataInformers objects) {
        return List.of(
                new CsrApprovingController(),
                new CsrCleanerController(),
                new CsrSigningController(null),
                new ClusterRoleAggregationController(),
                new FlowSchemaStatusController(),
                new GarbageCollector(objects),
                new NamespaceController(objects),
                new ResourceQuotaController(objects),
                new RootCaPublisher(),
                new ServiceAccountController(),
                new ServiceAccountTokenController(),
                new LegacyTokenCleaner());
    }

    /** Returns the workload controllers, and those that pods depend on. */
    public static List<Controller> workloads() {
        return List.of(
                new CronJobController(),
                new DaemonSetController(),
                new DeploymentController(),
                new ResourceClaimController(),
                new DeviceTaintEvictionController(),
                new DisruptionController(),
                new EndpointsController(),
                new EndpointSliceController(),
                new EndpointSliceMirroringController(),
                new JobController(),
                new EphemeralVolumeController(),
                new AttachDetachController(),
                new ExpandController(),
                new BootstrapSigner(),
                new TokenCleaner(),
                new NodeLifecycleController(EvictionRates.DEFAULT),
                new TtlController(),
                new PersistentVolumeController(),
                new PodGcController(PodGcController.DEFAULT_TERMINATED_POD_THRESHOLD),
                ReplicaSetController.ofReplicaSets(),
                ReplicaSetController.ofReplicationControllers(),
                new StatefulSetController(),
                new TaintEvictionController());
    }

    /**
     * Starts controllers against the API server at a URL.
     *
     * @param caData the PEM-encoded CA certificates that verify the server
     * @param token the bearer token for the requests that controllers share
     * @param http creates the HTTP client for that URL, such as {@link Connections#httpClientFactory}
     * @param accounts the service account of each controller
     * @param lease the Lease for leader election among several control planes; empty to disable it
     * @param meters the registry for the controllers' metrics
     */
    public static ControlPlane start(
            URI server,
            String caData,
            String token,
            Function<Config, HttpClient.Factory> http,
            ControllerAccounts accounts,
            List<Controller> controllers,
            Optional<Settings.Lease> lease,
            MeterRegistry meters) {
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl(server.toString())
                .withCaCertData(Base64.getEncoder().encodeToString(caData.getBytes(StandardCharsets.US_ASCII)))
                .withOauthToken(token)
                .build();
        return start(
                config,
                http.apply(config),
                accounts::createMissingAccounts,
                createSettings(new ControllerTokens(accounts.tokensByController()), lease),
                controllers,
                new OperatorClock(Clock.systemUTC()),
                new Telemetry(ObservationRegistry.NOOP, meters));
    }

    /** Starts the controllers with the credentials of one user, and returns once their caches have synced. */
    public static ControlPlane start(Config config, List<Controller> controllers) {
        return start(config, controllers, new OperatorClock(Clock.systemUTC()));
    }

    /** Starts the controllers with a clock that the caller may advance. */
    public static ControlPlane start(Config config, List<Controller> controllers, OperatorClock clock) {
        return start(config, Connections.httpClientFactory(config), controllers, clock);
    }

    /** Starts the controllers with the given HTTP client. */
    public static ControlPlane start(
            Config config, HttpClient.Factory http, List<Controller> controllers, OperatorClock clock) {
        return start(
                config,
                http,
                client -> {},
                createSettings(ControllerTokens.NONE, Optional.empty()),
                controllers,
                clock,
                Telemetry.none());
    }

    private static ControlPlane start(
            Config config,
            HttpClient.Factory transport,
            Consumer<KubernetesClient> before,
            Settings settings,
            List<Controller> controllers,
            OperatorClock clock,
            Telemetry telemetry) {
        KubernetesClient client = Connections.clientBuilder(config, JSON, transport)
                .withHttpClientBuilderConsumer(http ->
                        http.addOrReplaceInterceptor(ApiMetrics.METRIC_NAME, new ApiMetrics(telemetry.meters())))
                .build();
        try {
            before.accept(client);
            OperatorCluster cluster = new OperatorCluster(
                    settings.lease().map(Settings.Lease::name).orElse(NAME),
                    client,
                    JSON,
                    settings,
                    clock,
                    telemetry,
                    new OperatorBeans(Map.of(), controllers, List.of()));
            return start(cluster);
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    private static ControlPlane start(OperatorCluster cluster) {
        try {
            cluster.start();
            return new ControlPlane(cluster);
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private static Settings createSettings(ControllerTokens accounts, Optional<Settings.Lease> lease) {
        return new Settings(
                Set.of(),
                50,
                Duration.ofMinutes(2),
                Duration.ofSeconds(30),
                Duration.ofSeconds(2),
                new Settings.Retry(Duration.ofMillis(100), Duration.ofMinutes(1), 2),
                lease,
                accounts);
    }

    /**
     * Waits until the controllers have created what a new cluster needs, such as the default ServiceAccount. It gives
     * up after 30 seconds without progress, because an admission webhook or a quota may reject these objects.
     *
     * @return descriptions of the objects that are still missing; empty if the cluster is ready
     */
    public List<String> awaitReady() {
        return awaitReady(STARTUP_TIMEOUT);
    }

    List<String> awaitReady(Duration timeout) {
        List<String> missing = failingStartupChecks();
        long progress = System.nanoTime();
        try {
            while (!missing.isEmpty()
                    && System.nanoTime() - progress < timeout.toNanos()
                    && !closedLatch.await(STARTUP_POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                List<String> before = missing;
                missing = failingStartupChecks();
                if (!missing.equals(before)) {
                    progress = System.nanoTime();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return missing;
    }

    private List<String> failingStartupChecks() {
        return running().stream()
                .flatMap(each -> each.failingStartupChecks().stream())
                .toList();
    }

    public List<RunningController> running() {
        return cluster.controllers();
    }

    /** Returns whether all controllers are idle until the next external change. */
    public boolean isIdle() {
        return cluster.isIdle();
    }

    @Override
    public void close() {
        closedLatch.countDown();
        cluster.close();
    }
}
