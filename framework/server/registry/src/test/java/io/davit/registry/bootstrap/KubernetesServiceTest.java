package io.davit.registry.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.registry.Registry;
import io.davit.registry.TestRegistry;
import io.davit.registry.request.ResourceTarget;
import java.time.Clock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The Service {@code kubernetes} when its cluster IP is already allocated. */
class KubernetesServiceTest {

    private final TestRegistry registry = new TestRegistry();
    private final ResourceTarget serviceTarget = registry.target("v1/services", "default", "kubernetes");
    private final ResourceTarget ipAddressTarget = registry.target("networking.k8s.io/v1/ipaddresses", "", "10.0.0.1");

    @AfterEach
    void close() {
        registry.close();
    }

    @Test
    void reusesClusterIpAllocatedBeforeACrash() {
        long revision = registry.store().get(serviceTarget.key()).orElseThrow().modRevision();
        registry.store().compareAndSet(serviceTarget.key(), revision, null);
        assertThat(registry.get(ipAddressTarget)).isNotNull();

        restart();

        assertThat(registry.get(serviceTarget)).isNotNull();
        assertThat(registry.get(ipAddressTarget)).isNotNull();
    }

    @Test
    void skipsBootstrapServiceWhenClusterIpIsTaken() {
        registry.delete(serviceTarget);
        registry.create(
                serviceTarget.withName("other"),
                "{'metadata':{'name':'other'},'spec':{'clusterIP':'10.0.0.1','ports':[{'port':80}]}}");

        restart();

        assertThat(registry.get(serviceTarget)).isNull();

        assertThat(registry.get(ipAddressTarget)).isNotNull();
    }

    @Test
    void startsDespiteTerminatingServiceCidr() {
        ResourceTarget range = registry.target("networking.k8s.io/v1/servicecidrs", "", "kubernetes");
        registry.patch(range, "{'metadata':{'finalizers':['example.com/keep']}}");
        registry.delete(range);
        registry.delete(serviceTarget);

        restart();

        assertThat(registry.get(serviceTarget)).isNull();
    }

    private void restart() {
        Registry.open(registry.store(), Clock.systemUTC()).close();
    }
}
