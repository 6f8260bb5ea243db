package io.davit.apiserver.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.published.KubernetesEndpoints.Address;
import io.davit.apiserver.published.ServerManagedObject;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.Registry;
import io.davit.registry.watchcache.CachedObject;
import io.davit.storage.memory.MemoryStore;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ServerLeaseTest {

    private static final GroupVersionResource ENDPOINTS_RESOURCE = new GroupVersionResource("", "v1", "endpoints");

    private static final Keyring KEYRING = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());

    private final AtomicLong nanoTime = new AtomicLong();

    @Test
    void endpointsListAllRunningServers() {
        try (MemoryStore store = MemoryStore.create();
                Registry registry = Registry.open(store, Clock.systemUTC())) {
            ServerLease one = createLease(registry, "192.0.2.1");
            ServerLease other = createLease(registry, "192.0.2.2");
            one.renew();
            other.renew();
            one.renew();
            assertThat(endpointsJson(registry)).contains("192.0.2.1", "192.0.2.2");

            nanoTime.addAndGet(Duration.ofSeconds(10).toNanos());
            one.renew();
            assertThat(endpointsJson(registry)).contains("192.0.2.1", "192.0.2.2");

            nanoTime.addAndGet(Duration.ofSeconds(6).toNanos());
            one.renew();
            assertThat(endpointsJson(registry)).contains("192.0.2.1").doesNotContain("192.0.2.2");

            other.renew();
            assertThat(endpointsJson(registry)).contains("192.0.2.1", "192.0.2.2");
            one.close();
            assertThat(endpointsJson(registry)).contains("192.0.2.2").doesNotContain("192.0.2.1");
        }
    }

    @Test
    void exactlyOneRunningServerIsLeader() {
        try (MemoryStore store = MemoryStore.create();
                Registry registry = Registry.open(store, Clock.systemUTC())) {
            ServerLease one = createLease(registry, "192.0.2.1");
            ServerLease other = createLease(registry, "192.0.2.2");
            assertThat(one.isLeader()).isFalse();
            one.renew();
            other.renew();
            assertThat(one.isLeader()).isNotEqualTo(other.isLeader());

            (one.isLeader() ? one : other).close();
            assertThat(one.isLeader()).isNotEqualTo(other.isLeader());
        }
    }

    @Test
    void omitsAnInvalidAddress() {
        try (MemoryStore store = MemoryStore.create();
                Registry registry = Registry.open(store, Clock.systemUTC())) {
            for (String problem : List.of("x", "192.0.2.3", "192.0.2.4 http", "192.0.2.5 0")) {
                new ServerManagedObject(
                                registry,
                                new GroupVersionResource("coordination.k8s.io", "v1", "leases"),
                                "kube-system",
                                "of-" + problem.replace(' ', '-'))
                        .createOrUpdate(lease -> {
                            Meta.of(lease).label("apiserver.kubernetes.io/identity", "kube-apiserver");
                            Meta.of(lease)
                                    .node()
                                    .withObjectProperty("annotations")
                                    .put("davit.io/address", problem);
                            return lease;
                        });
            }

            createLease(registry, "192.0.2.1").renew();

            assertThat(endpointsJson(registry))
                    .contains("192.0.2.1")
                    .doesNotContain("192.0.2.3", "192.0.2.4", "192.0.2.5");
        }
    }

    private ServerLease createLease(Registry registry, String ip) {
        return new ServerLease(
                registry, new Address(ip, 6443), Map.of(), KEYRING.accountKeys(), Clock.systemUTC(), nanoTime::get);
    }

    private static String endpointsJson(Registry registry) {
        CachedObject cached = registry.catalog().get(ENDPOINTS_RESOURCE, "default", "kubernetes");
        return Json.text(Objects.requireNonNull(cached).tree());
    }
}
