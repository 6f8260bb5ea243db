package io.davit.registry.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.meta.Meta;
import io.davit.registry.LocalRegistry;
import io.davit.registry.Registry;
import io.davit.registry.request.ResourceTarget;
import io.davit.storage.Entry;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a Service held whose deletion was not finished. */
class AllocationRepairControllerTest {

    private static final String SPEC =
            "{'metadata':{'name':'a'},'spec':{'type':'NodePort','clusterIP':'10.0.7.7','ports':[{'port':80,'nodePort':30777}]}}";

    private final LocalRegistry localRegistry = new LocalRegistry();
    private final Registry registry = localRegistry.registry();
    private final NodePortAllocator ports = new NodePortAllocator(localRegistry.store(), new Random());
    private final AllocationRepairController controller = new AllocationRepairController(
            registry.catalog(), registry.writer(), registry.deleter(), registry.store(), () -> true);

    @AfterEach
    void close() {
        localRegistry.close();
    }

    @Test
    void releasesLeakedAllocationsAfterSeveralRounds() {
        leakAllocations();
        controller.runOnce();
        controller.runOnce();
        assertThat(addresses()).contains("10.0.7.7");
        assertThat(ports.isAllocated(30777)).isTrue();

        controller.runOnce();
        assertThat(addresses()).doesNotContain("10.0.7.7");
        assertThat(ports.isAllocated(30777)).isFalse();
        localRegistry.create(service(), SPEC);
    }

    @Test
    void keepsAllocationsInUse() {
        localRegistry.create(service(), SPEC);
        List<String> before = addresses();
        for (int i = 0; i < 5; i++) {
            controller.runOnce();
        }
        assertThat(addresses()).isEqualTo(before);
        assertThat(ports.isAllocated(30777)).isTrue();
    }

    @Test
    void resetsTheLeakCountOnReallocation() {
        leakAllocations();
        controller.runOnce();
        controller.runOnce();
        ports.release(30777);
        assertThat(ports.allocate(30777)).isTrue();

        controller.runOnce();
        assertThat(ports.isAllocated(30777)).isTrue();
        controller.runOnce();
        controller.runOnce();
        assertThat(ports.isAllocated(30777)).isFalse();
    }

    @Test
    void keepsForeignIpAddresses() {
        localRegistry.create(
                localRegistry.target("networking.k8s.io/v1/ipaddresses", "", "10.0.9.9"),
                "{'metadata':{'name':'10.0.9.9'},'spec':{'parentRef':{'group':'example.com','resource':'gateways','name':'g'}}}");
        for (int i = 0; i < 5; i++) {
            controller.runOnce();
        }
        assertThat(addresses()).contains("10.0.9.9");
    }

    /** As when the server is killed right after the Service is gone. */
    private void leakAllocations() {
        localRegistry.create(service(), SPEC);
        Entry stored = localRegistry.store().get(service().key()).orElseThrow();
        localRegistry.store().compareAndSet(stored.key(), stored.modRevision(), null);
    }

    private ResourceTarget service() {
        return localRegistry.target("v1/services", "default", "a");
    }

    private List<String> addresses() {
        return localRegistry.list(localRegistry.target("networking.k8s.io/v1/ipaddresses", "", "")).stream()
                .map(each -> Meta.of(each).name())
                .toList();
    }
}
