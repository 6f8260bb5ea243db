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

    private final LocalRegistry local = new LocalRegistry();
    private final Registry registry = local.registry();
    private final NodePortAllocator ports = new NodePortAllocator(local.store(), new Random());
    private final AllocationRepairController unused = new AllocationRepairController(
            registry.catalog(), registry.writer(), registry.deleter(), registry.store(), () -> true);

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void releasesLeakedAllocationsAfterSeveralRounds() {
        createAndLose();
        unused.runOnce();
        unused.runOnce();
        assertThat(addresses()).contains("10.0.7.7");
        assertThat(ports.isAllocated(30777)).isTrue();

        unused.runOnce();
        assertThat(addresses()).doesNotContain("10.0.7.7");
        assertThat(ports.isAllocated(30777)).isFalse();
        local.create(service(), SPEC);
    }

    @Test
    void keepsAllocationsInUse() {
        local.create(service(), SPEC);
        List<String> before = addresses();
        for (int i = 0; i < 5; i++) {
            unused.runOnce();
        }
        assertThat(addresses()).isEqualTo(before);
        assertThat(ports.isAllocated(30777)).isTrue();
    }

    @Test
    void resetsTheLeakCountOnReallocation() {
        createAndLose();
        unused.runOnce();
        unused.runOnce();
        ports.release(30777);
        assertThat(ports.allocate(30777)).isTrue();

        unused.runOnce();
        assertThat(ports.isAllocated(30777)).isTrue();
        unused.runOnce();
        unused.runOnce();
        assertThat(ports.isAllocated(30777)).isFalse();
    }

    @Test
    void keepsForeignIpAddresses() {
        local.create(
                local.target("networking.k8s.io/v1/ipaddresses", "", "10.0.9.9"),
                "{'metadata':{'name':'10.0.9.9'},'spec':{'parentRef':{'group':'example.com','resource':'gateways','name':'g'}}}");
        for (int i = 0; i < 5; i++) {
            unused.runOnce();
        }
        assertThat(addresses()).contains("10.0.9.9");
    }

    /** As when the server is killed right after the Service is gone. */
    private void createAndLose() {
        local.create(service(), SPEC);
        Entry stored = local.store().get(service().key()).orElseThrow();
        local.store().compareAndSet(stored.key(), stored.modRevision(), null);
    }

    private ResourceTarget service() {
        return local.target("v1/services", "default", "a");
    }

    private List<String> addresses() {
        return local.list(local.target("networking.k8s.io/v1/ipaddresses", "", "")).stream()
                .map(each -> Meta.of(each).name())
                .toList();
    }
}
