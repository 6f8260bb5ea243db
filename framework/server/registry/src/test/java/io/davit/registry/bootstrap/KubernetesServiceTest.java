package io.davit.registry.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.registry.LocalRegistry;
import io.davit.registry.Registry;
import io.davit.registry.request.ResourceTarget;
import java.time.Clock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The Service {@code kubernetes} where its address is taken already. */
class KubernetesServiceTest {

    private final LocalRegistry registry = new LocalRegistry();
    private final ResourceTarget service = registry.target("v1/services", "default", "kubernetes");
    private final ResourceTarget address = registry.target("networking.k8s.io/v1/ipaddresses", "", "10.0.0.1");

    @AfterEach
    void close() {
        registry.close();
    }

    @Test
    void reusesAnAddressAllocatedBeforeACrash() {
        long revision = registry.store().get(service.key()).orElseThrow().modRevision();
        registry.store().compareAndSet(service.key(), revision, null);
        assertThat(registry.get(address)).isNotNull();

        restart();

        assertThat(registry.get(service)).isNotNull();
        assertThat(registry.get(address)).isNotNull();
    }

    @Test
    void doesNotTakeAnotherServicesAddress() {
        registry.delete(service);
        registry.create(
                service.withName("other"),
                "{'metadata':{'name':'other'},'spec':{'clusterIP':'10.0.0.1','ports':[{'port':80}]}}");

        restart();

        assertThat(registry.get(service)).isNull();

        assertThat(registry.get(address)).isNotNull();
    }

    @Test
    void aTerminatingServiceCidrDoesNotPreventStartup() {
        ResourceTarget range = registry.target("networking.k8s.io/v1/servicecidrs", "", "kubernetes");
        registry.patch(range, "{'metadata':{'finalizers':['example.com/keep']}}");
        registry.delete(range);
        registry.delete(service);

        restart();

        assertThat(registry.get(service)).isNull();
    }

    private void restart() {
        Registry.open(registry.store(), Clock.systemUTC()).close();
    }
}
