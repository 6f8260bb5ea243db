package io.davit.test;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.operator.kotlin.KotlinClasses;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.connection.Connections;
import io.davit.operator.runtime.connection.HttpClients;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Clock;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cluster that all operator tests in this JVM share. It starts with the first test. Targets are further instances. */
abstract sealed class SharedCluster implements AutoCloseable permits EmbeddedCluster, ExistingCluster, K3sCluster {

    private static final Logger LOG = LoggerFactory.getLogger(SharedCluster.class);

    /** The requested token lifetime, which is long because tests advance the clock. Clusters may grant less. */
    private static final Duration TOKEN_TTL = Duration.ofDays(36_500);

    private static @Nullable BackgroundStart<SharedCluster> instance;

    private final TestSettings settings;
    private final TestCrds crds = new TestCrds();
    private final PermissionReport permissionReport = new PermissionReport();
    private @Nullable KubernetesClient client;

    SharedCluster(TestSettings settings) {
        this.settings = settings;
    }

    /** Returns the cluster once its API server is running. */
    static SharedCluster get() {
        return startInBackground().await();
    }

    /** Starts the cluster unless that has been done. If the start fails, it fails for all tests. */
    static synchronized BackgroundStart<SharedCluster> startInBackground() {
        if (instance == null) {
            TestSettings settings = TestSettings.load();
            instance = new BackgroundStart<>("test-cluster", () -> start(settings));
        }
        return instance;
    }

    private static SharedCluster start(TestSettings settings) {
        if (settings.webhookAddress() == null) {
            LOG.warn(
                    "Admission and conversion webhooks are disabled, because {} is set to none",
                    TestSettings.WEBHOOK_ADDRESS_PROPERTY);
        }
        if (settings.kubeconfig() != null) {
            return new ExistingCluster(settings.kubeconfig(), settings);
        }
        return settings.k3sImageName() == null
                ? new EmbeddedCluster(settings, null)
                : K3sCluster.start(settings.k3sImageName(), settings);
    }

    /** Returns an administrator's client without custom resource classes, which therefore drops no fields. */
    synchronized KubernetesClient client() {
        KubernetesClient existing = client;
        if (existing == null) {

            // Each wait is a watch, and as a WebSocket that would take a connection and a handshake.
            Config config =
                    new ConfigBuilder(adminConfig()).withOnlyHttpWatches(true).build();
            existing = Connections.clientBuilder(
                            config, new KubernetesJson(), httpClients().factoryFor(config))
                    .withKubernetesSerialization(
                            new KubernetesSerialization(KotlinClasses.registerJacksonModule(new ObjectMapper()), true))
                    .build();
            client = existing;
        }
        return existing;
    }

    HttpClients httpClients() {
        return Connections::httpClientFactory;
    }

    /** Ends the cluster if one was started. */
    static synchronized void stop() {
        BackgroundStart<SharedCluster> started = instance;
        instance = null;
        if (started != null && started.awaitQuietly().orElse(null) instanceof SharedCluster cluster) {
            cluster.permissionReport.finish();
            cluster.close();
            cluster.client().close();
        }
    }

    /** Waits until the cluster's own controllers have started. */
    void awaitControllers() {}

    /** Returns a bearer token for an existing service account. */
    String issueToken(String namespace, String serviceAccount) {
        return client().serviceAccounts()
                .inNamespace(namespace)
                .withName(serviceAccount)
                .tokenRequest(new TokenRequestBuilder()
                        .withNewSpec()
                        .withExpirationSeconds(TOKEN_TTL.toSeconds())
                        .endSpec()
                        .build())
                .getStatus()
                .getToken();
    }

    /** Records every request of a user. Returns false if the cluster cannot, so that clients have to observe them. */
    boolean tryRecordRequests(String user, ServiceAccountRequestLog requests) {
        return false;
    }

    /** Returns the administrator's client configuration. */
    abstract Config adminConfig();

    /** Returns whether pods run in this cluster, so that their status need not be simulated. */
    abstract boolean runsPods();

    /** Whether a controller manager outside this JVM runs: it creates pods and service accounts, and writes the status of workloads. */
    boolean hasControllerManager() {
        // Only its service account controller creates this one.
        return client().serviceAccounts()
                        .inNamespace("default")
                        .withName("default")
                        .get()
                != null;
    }

    /** Returns whether objects are garbage collected with their owners and namespaces. */
    boolean hasGarbageCollector() {
        return true;
    }

    /** Returns whether the cluster's own controllers are idle, as far as is known. */
    boolean isIdle() {
        // A remote cluster cannot report pending events. If it is slow, this round trip gives them more time.
        client().namespaces().withName("default").get();
        return true;
    }

    /** Returns the cluster's current revision; empty if that would take a request. */
    OptionalLong revision() {
        return OptionalLong.empty();
    }

    /** Whether the operators keep running until this namespace is gone. Kubernetes takes at least five seconds to delete one. */
    boolean shouldAwaitNamespaceDeletion(String namespace) {
        return new NamespaceContent(client(), namespace).deletionMayNeedOperators();
    }

    /** Deletes a namespace whose operators are about to end, and does not wait for it. */
    void discardNamespace(String namespace) {
        client().namespaces().withName(namespace).delete();
    }

    /** Returns the operators' clock, which is also the cluster's if that can be advanced. */
    OperatorClock clock() {
        return new OperatorClock(Clock.systemUTC());
    }

    /** Returns the permission usage aggregated over all tests. */
    PermissionReport permissionReport() {
        return permissionReport;
    }

    TestCrds crds() {
        return crds;
    }

    /** Returns the timeout for waits. */
    Duration timeout() {
        return settings.timeout();
    }

    TestSettings settings() {
        return settings;
    }

    @Override
    public abstract void close();
}
