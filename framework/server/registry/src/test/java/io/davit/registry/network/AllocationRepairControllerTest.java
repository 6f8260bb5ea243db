package io.davit.registry.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.meta.Meta;
import io.davit.registry.Registry;
import io.davit.registry.TestRegistry;
import io.davit.registry.request.ResourceTarget;
import io.davit.storage.Entry;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Repairs the allocations that an interrupted Service deletion has leaked. */
class AllocationRepairControllerTest {

    private static final String SERVICE_JSON =
            "{'metadata':{'name':'a'},'spec':{'type':'NodePort','clusterIP':'10.0.7.7','ports':[{'port':80,'nodePort':30777}]}}";

    private final TestRegistry localRegistry = new TestRegistry();
    private final Registry registry = localRegistry.registry();
    private final NodePortAllocator nodePortAllocator = new NodePortAllocator(localRegistry.store(), new Random());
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
        assertThat(allocatedAddresses()).contains("10.0.7.7");
        assertThat(nodePortAllocator.isAllocated(30777)).isTrue();

        controller.runOnce();
        assertThat(allocatedAddresses()).doesNotContain("10.0.7.7");
        assertThat(nodePortAllocator.isAllocated(30777)).isFalse();
        localRegistry.create(serviceTarget(), SERVICE_JSON);
    }

    @Test
    void keepsAllocationsInUse() {
        localRegistry.create(serviceTarget(), SERVICE_JSON);
        List<String> before = allocatedAddresses();
        for (int i = 0; i < 5; i++) {
            controller.runOnce();
        }
        assertThat(allocatedAddresses()).isEqualTo(before);
        assertThat(nodePortAllocator.isAllocated(30777)).isTrue();
    }

    @Test
    void resetsTheLeakCountOnReallocation() {
        leakAllocations();
        controller.runOnce();
        controller.runOnce();
        nodePortAllocator.release(30777);
        assertThat(nodePortAllocator.allocate(30777)).isTrue();

        controller.runOnce();
        assertThat(nodePortAllocator.isAllocated(30777)).isTrue();
        controller.runOnce();
        controller.runOnce();
        assertThat(nodePortAllocator.isAllocated(30777)).isFalse();
    }

    @Test
    void keepsIpAddressesOfOtherAllocators() {
        localRegistry.create(
                localRegistry.target("networking.k8s.io/v1/ipaddresses", "", "10.0.9.9"),
                "{'metadata':{'name':'10.0.9.9'},'spec':{'parentRef':{'group':'example.com','resource':'gateways','name':'g'}}}");
        for (int i = 0; i < 5; i++) {
            controller.runOnce();
        }
        assertThat(allocatedAddresses()).contains("10.0.9.9");
    }

    /** Simulates a crash right after the Service is deleted. */
    private void leakAllocations() {
        localRegistry.create(serviceTarget(), SERVICE_JSON);
        Entry stored = localRegistry.store().get(serviceTarget().key()).orElseThrow();
        localRegistry.store().compareAndSet(stored.key(), stored.modRevision(), null);
    }

    private ResourceTarget serviceTarget() {
        return localRegistry.target("v1/services", "default", "a");
    }

    private List<String> allocatedAddresses() {
        return localRegistry.list(localRegistry.target("networking.k8s.io/v1/ipaddresses", "", "")).stream()
                .map(each -> Meta.of(each).name())
                .toList();
    }
}
