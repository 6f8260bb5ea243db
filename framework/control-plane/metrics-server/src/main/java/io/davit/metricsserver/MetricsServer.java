package io.davit.metricsserver;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.davit.model.internal.Loopback;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLParameters;

/**
 * Serves {@code metrics.k8s.io} on a loopback port and registers it with an API server on the same machine. Only that
 * API server may call it, on behalf of the users that it authorizes. Metrics are collected on demand.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline/">Resource metrics
 *     pipeline</a>
 */
public final class MetricsServer implements Controller {

    private static final Key START_SERVER_KEY = new Key(null, "metrics");
    private static final Key READER_ROLE_KEY = new Key(null, "system:davit-metrics-reader");

    @Override
    public String name() {
        return "metrics-server";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        cluster.enqueue(START_SERVER_KEY);
        cluster.enqueue(READER_ROLE_KEY);
        return key -> {
            ApiServiceRegistration registration = new ApiServiceRegistration(cluster.client());
            if (key.equals(READER_ROLE_KEY)) {
                cluster.api().apply(readerRole(), name());
            } else if (registration.canRegister()) {
                startAndRegisterServer(cluster, registration);
            }
            return Result.done();
        };
    }

    /** Lets the roles {@code view}, {@code edit} and {@code admin} read metrics, as Kubernetes' metrics-server does. */
    private static ClusterRole readerRole() {
        return new ClusterRoleBuilder()
                .withNewMetadata()
                .withName(READER_ROLE_KEY.name())
                .addToLabels("rbac.authorization.k8s.io/aggregate-to-view", "true")
                .endMetadata()
                .addNewRule()
                .withApiGroups("metrics.k8s.io")
                .withResources("pods", "nodes")
                .withVerbs("get", "list", "watch")
                .endRule()
                .build();
    }

    private static void startAndRegisterServer(Cluster cluster, ApiServiceRegistration registration)
            throws IOException {
        Keyring keyring =
                Keyring.inMemory(HostNames.of(List.of(ApiServiceRegistration.SERVICE_HOST)), Clock.systemUTC());
        RequestHeaderAuthentication authentication = RequestHeaderAuthentication.load(cluster.client());
        HttpsServer server = HttpsServer.create(Loopback.ipv4(0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(ClientTls.trusting(authentication.caCertificates(), keyring.serving())) {
                    @Override
                    public void configure(HttpsParameters parameters) {
                        SSLParameters sslParameters = getSSLContext().getDefaultSSLParameters();
                        sslParameters.setNeedClientAuth(true);
                        parameters.setSSLParameters(sslParameters);
                    }
                });
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        server.setExecutor(threads);
        server.createContext(
                "/", new MetricsApi(cluster.client(), new KubeletScraper(cluster.api(), cluster::now), authentication));
        server.start();
        cluster.onStop(() -> {
            server.stop(0);
            threads.shutdownNow();
        });
        registration.register(server.getAddress().getPort(), keyring.authority());
    }
}
