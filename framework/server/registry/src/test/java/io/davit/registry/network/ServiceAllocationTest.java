package io.davit.registry.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.error.ApiException;
import io.davit.model.meta.Meta;
import io.davit.registry.Registry;
import io.davit.registry.TestRegistry;
import io.davit.registry.request.ResourceTarget;
import io.davit.storage.UnknownOutcomeException;
import io.davit.storage.memory.MemoryStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Each cluster IP and node port is allocated to one Service, and is released when that no longer uses it. */
class ServiceAllocationTest {

    private static final AddressRange SERVICE_CIDR_RANGE = AddressRange.parse("10.0.0.0/16");

    private final TestRegistry registry = new TestRegistry();
    private final ResourceTarget ipAddressesTarget = registry.target("networking.k8s.io/v1/ipaddresses", "", "");

    @AfterEach
    void close() {
        registry.close();
    }

    @Test
    void allocatesAnIpAddressThatReferencesTheService() {
        ObjectNode service = registry.create(serviceTarget("a"), serviceJson("a", "'ports':[{'port':80}]"));
        String address = service.at("/spec/clusterIP").asString();

        assertThat(SERVICE_CIDR_RANGE.contains(address)).isTrue();
        assertThat(service.at("/spec/clusterIPs/0").asString()).isEqualTo(address);
        ObjectNode holder = Objects.requireNonNull(registry.get(ipAddressesTarget.withName(address)));
        assertThat(holder.at("/spec/parentRef/name").asString()).isEqualTo("a");
        assertThat(holder.at("/spec/parentRef/namespace").asString()).isEqualTo("default");
    }

    @Test
    void rejectsAnAlreadyAllocatedClusterIp() {
        registry.create(serviceTarget("a"), serviceJson("a", "'clusterIP':'10.0.7.7','ports':[{'port':80}]"));

        assertThatThrownBy(() -> registry.create(
                        serviceTarget("b"), serviceJson("b", "'clusterIP':'10.0.7.7','ports':[{'port':80}]")))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("failed to allocate IP 10.0.7.7: provided IP is already allocated");
    }

    @Test
    void keepsAllocationsIfTheWriteOutcomeIsUnknown() {
        String desired = "'type':'NodePort','clusterIP':'10.0.7.7','ports':[{'port':80,'nodePort':30777}]";
        registry.store().loseNextResponse("/registry/services/");

        assertThatThrownBy(() -> registry.create(serviceTarget("a"), serviceJson("a", desired)))
                .isInstanceOf(UnknownOutcomeException.class);

        assertThat(registry.get(serviceTarget("a"))).isNotNull();
        assertThat(allocatedAddresses()).contains("10.0.7.7");
        assertThatThrownBy(() -> registry.create(
                        serviceTarget("b"),
                        serviceJson("b", "'type':'NodePort','ports':[{'port':80,'nodePort':30777}]")))
                .hasMessageContaining("provided port is already allocated");
    }

    @Test
    void rejectsClusterIpOutsideServiceCidr() {
        assertThatThrownBy(() -> registry.create(
                        serviceTarget("a"), serviceJson("a", "'clusterIP':'192.168.0.1','ports':[{'port':80}]")))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("failed to allocate IP 192.168.0.1");
    }

    @Test
    void allocatesNoClusterIpForHeadlessService() {
        Set<String> before = allocatedAddresses();
        registry.create(serviceTarget("a"), serviceJson("a", "'clusterIP':'None','ports':[{'port':80}]"));

        assertThat(allocatedAddresses()).isEqualTo(before);
    }

    @Test
    void deletionReleasesAllAllocations() {
        Set<String> before = allocatedAddresses();
        registry.create(
                serviceTarget("a"), serviceJson("a", "'type':'NodePort','ports':[{'port':80,'nodePort':30123}]"));
        assertThat(allocatedAddresses()).hasSize(before.size() + 1);
        registry.delete(serviceTarget("a"));

        assertThat(allocatedAddresses()).isEqualTo(before);
        assertThat(isNodePortFree(30123)).isTrue();
    }

    @Test
    void releasesUnusedAllocationsOnServiceTypeChange() {
        Set<String> before = allocatedAddresses();
        registry.create(
                serviceTarget("a"), serviceJson("a", "'type':'NodePort','ports':[{'port':80,'nodePort':30123}]"));
        registry.patch(serviceTarget("a"), "{'spec':{'type':'ClusterIP','ports':[{'port':80}]}}");
        assertThat(isNodePortFree(30123)).isTrue();

        registry.patch(
                serviceTarget("a"),
                "{'spec':{'type':'ExternalName','externalName':'x.example.com','clusterIP':null,'clusterIPs':null}}");
        assertThat(allocatedAddresses()).isEqualTo(before);
    }

    @Test
    void nodePortsAreInRangeAndUnique() {
        ObjectNode first =
                registry.create(serviceTarget("a"), serviceJson("a", "'type':'NodePort','ports':[{'port':80}]"));
        int port = first.at("/spec/ports/0/nodePort").asInt();

        assertThat(port).isBetween(30000, 32767);
        assertThatThrownBy(() -> registry.create(
                        serviceTarget("b"),
                        serviceJson("b", "'type':'NodePort','ports':[{'port':80,'nodePort':" + port + "}]")))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining(
                        "spec.ports[0].nodePort: Invalid value: " + port + ": provided port is already allocated");
        assertThatThrownBy(() -> registry.create(
                        serviceTarget("b"), serviceJson("b", "'type':'NodePort','ports':[{'port':80,'nodePort':80}]")))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("The range of valid ports is 30000-32767");
    }

    @Test
    void doesNotAllocateOnDryRun() {
        Set<String> before = allocatedAddresses();
        long revision = registry.store().revision();
        registry.create(
                serviceTarget("a"),
                serviceJson("a", "'type':'NodePort','ports':[{'name':'x','port':80},{'name':'y','port':81}]"),
                registry.writeOptions("").dryRun(true));

        assertThat(allocatedAddresses()).isEqualTo(before);
        assertThat(registry.store().revision()).isEqualTo(revision);
    }

    @Test
    void rollsBackAllocationsWhenValidationFails() {
        Set<String> before = allocatedAddresses();
        assertThatThrownBy(() -> registry.create(
                        serviceTarget("a"),
                        serviceJson(
                                "a",
                                "'type':'NodePort','sessionAffinity':'Bogus','ports':[{'port':80,'nodePort':30123}]")))
                .isInstanceOf(ApiException.class);

        assertThat(allocatedAddresses()).isEqualTo(before);
        assertThat(isNodePortFree(30123)).isTrue();
    }

    @Test
    void rollsBackAllocationsWhenServiceAlreadyExists() {
        registry.create(serviceTarget("a"), serviceJson("a", "'ports':[{'port':80}]"));
        Set<String> before = allocatedAddresses();
        assertThatThrownBy(() -> registry.create(
                        serviceTarget("a"),
                        serviceJson("a", "'type':'NodePort','ports':[{'port':80,'nodePort':30123}]")))
                .isInstanceOf(ApiException.class);

        assertThat(allocatedAddresses()).isEqualTo(before);
        assertThat(isNodePortFree(30123)).isTrue();
    }

    @Test
    void keepsExistingAllocationsWhenUpdateIsRejected() {
        ObjectNode created = registry.create(
                serviceTarget("a"), serviceJson("a", "'type':'NodePort','ports':[{'port':80,'nodePort':30123}]"));
        Set<String> before = allocatedAddresses();
        assertThatThrownBy(() -> registry.patch(
                        serviceTarget("a"),
                        "{'spec':{'sessionAffinity':'Bogus','ports':[{'port':80,'nodePort':30124}]}}"))
                .isInstanceOf(ApiException.class);

        assertThat(allocatedAddresses()).isEqualTo(before);
        assertThat(isNodePortFree(30123)).isFalse();
        assertThat(isNodePortFree(30124)).isTrue();
        assertThat(registry.get(serviceTarget("a"))).isEqualTo(created);
    }

    @Test
    void concurrentServicesGetDistinctAllocations() throws Exception {
        int services = 64;
        List<Callable<ObjectNode>> creations = new ArrayList<>();
        for (int i = 0; i < services; i++) {
            String name = "s" + i;
            creations.add(() ->
                    registry.create(serviceTarget(name), serviceJson(name, "'type':'NodePort','ports':[{'port':80}]")));
        }
        Set<String> given = new HashSet<>();
        Set<Integer> ports = new HashSet<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            for (Future<ObjectNode> created : threads.invokeAll(creations)) {
                given.add(created.get().at("/spec/clusterIP").asString());
                ports.add(created.get().at("/spec/ports/0/nodePort").asInt());
            }
        }
        assertThat(given).hasSize(services);
        assertThat(ports).hasSize(services);
    }

    @Test
    void allocatesNodePortsUntilTheRangeIsFull() {
        try (MemoryStore store = MemoryStore.create()) {
            NodePortAllocator ports = new NodePortAllocator(store, new Random(1));
            Set<Integer> used = new HashSet<>();
            for (int i = NodePortAllocator.MIN_PORT; i <= NodePortAllocator.MAX_PORT; i++) {
                used.add(ports.allocateNext());
            }
            assertThat(used)
                    .hasSize(NodePortAllocator.MAX_PORT - NodePortAllocator.MIN_PORT + 1)
                    .allMatch(NodePortAllocator::isInRange);
            assertThat(ports.allocateNext()).isZero();
            ports.release(31000);
            assertThat(ports.allocateNext()).isEqualTo(31000);
        }
    }

    @Test
    void allocatesNodePortsOfTheStaticBandLast() {
        try (MemoryStore store = MemoryStore.create()) {
            NodePortAllocator ports = new NodePortAllocator(store, new Random(1));

            assertThat(IntStream.generate(ports::allocateNext).limit(2682).min())
                    .hasValue(30086);
            assertThat(ports.allocateNext()).isBetween(30000, 30085);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "10.96.0.0/16, 10.96.1.1-10.96.255.254 10.96.0.1-10.96.1.0",
        "10.96.0.0/20, 10.96.1.1-10.96.15.254 10.96.0.1-10.96.1.0",
        "10.96.0.0/22, 10.96.0.65-10.96.3.254 10.96.0.1-10.96.0.64",
        "10.96.0.0/24, 10.96.0.17-10.96.0.254 10.96.0.1-10.96.0.16",
        "10.96.0.0/28, 10.96.0.1-10.96.0.14",
        "10.96.0.0/32, ''"
    })
    void allocatesAddressesOfTheStaticBandLast(String cidr, String bands) {
        assertThat(AddressRange.parse(cidr).dynamicAndStaticSubranges().stream()
                        .map(band -> band.addressAt(0) + "-" + band.addressAt(band.size() - 1))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(bands);
    }

    @Test
    void startsDynamicAllocationAboveTheStaticBand() {
        Registry local = registry.registry();
        RandomGenerator lowest = () -> 0;
        ClusterIpAllocator allocator = new ClusterIpAllocator(local.catalog(), local.writer(), local.deleter(), lowest);

        assertThat(allocator.allocateNext("default", "a")).isEqualTo("10.0.1.1");
        assertThat(allocator.allocateNext("default", "b")).isEqualTo("10.0.1.2");
    }

    @Test
    void excludesNetworkAndBroadcastAddressesFromRange() {
        AddressRange small = AddressRange.parse("10.1.2.0/30");

        assertThat(small.size()).isEqualTo(2);
        assertThat(small.addressAt(0)).isEqualTo("10.1.2.1");
        assertThat(small.addressAt(1)).isEqualTo("10.1.2.2");
        assertThat(small.contains("10.1.2.0")).isFalse();
        assertThat(small.contains("10.1.2.3")).isFalse();
        assertThat(small.contains("10.1.2.2")).isTrue();
        assertThat(small.contains("not an address")).isFalse();
        assertThat(AddressRange.parse("10.1.2.0/32").size()).isZero();
    }

    private ResourceTarget serviceTarget(String name) {
        return registry.target("v1/services", "default", name);
    }

    private static String serviceJson(String name, String fields) {
        return "{'metadata':{'name':'" + name + "'},'spec':{" + fields + "}}";
    }

    private Set<String> allocatedAddresses() {
        Set<String> held = new HashSet<>();
        registry.list(ipAddressesTarget).forEach(each -> held.add(Meta.of(each).name()));
        return held;
    }

    /** Returns whether a Service can allocate the port, without keeping it. */
    private boolean isNodePortFree(int port) {
        NodePortAllocator ports = new NodePortAllocator(registry.store(), new Random());
        boolean free = ports.allocate(port);
        if (free) {
            ports.release(port);
        }
        return free;
    }
}
