package io.davit.apiserver.published;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.published.KubernetesEndpoints.Address;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.registry.Registry;
import io.davit.registry.watchcache.CachedObject;
import io.davit.storage.memory.MemoryStore;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class KubernetesEndpointsTest {

    private static final GroupVersionResource ENDPOINTS_RESOURCE = new GroupVersionResource("", "v1", "endpoints");
    private static final GroupVersionResource ENDPOINT_SLICES_RESOURCE =
            new GroupVersionResource("discovery.k8s.io", "v1", "endpointslices");

    @Test
    void publishesAdvertisedAddressesAsEndpointsAndSlices() {
        try (MemoryStore store = MemoryStore.create();
                Registry registry = Registry.open(store, Clock.systemUTC())) {
            KubernetesEndpoints.publish(registry, List.of(new Address("192.0.2.7", 6443)));
            assertThat(publishedJson(registry, ENDPOINTS_RESOURCE))
                    .contains(
                            "\"subsets\":[{\"addresses\":[{\"ip\":\"192.0.2.7\"}],\"ports\":[{\"name\":\"https\",\"port\":6443,"
                                    + "\"protocol\":\"TCP\"}]}]");
            long written = store.revision();

            KubernetesEndpoints.publish(registry, List.of(new Address("192.0.2.7", 6443)));
            assertThat(store.revision()).isEqualTo(written);

            KubernetesEndpoints.publish(registry, List.of(new Address("192.0.2.8", 6444)));
            assertThat(publishedJson(registry, ENDPOINT_SLICES_RESOURCE))
                    .contains("\"addresses\":[\"192.0.2.8\"]", "\"port\":6444");

            KubernetesEndpoints.publish(
                    registry,
                    List.of(
                            new Address("192.0.2.9", 6443),
                            new Address("192.0.2.7", 6443),
                            new Address("192.0.2.8", 1)));
            assertThat(publishedJson(registry, ENDPOINTS_RESOURCE))
                    .contains(
                            "{\"addresses\":[{\"ip\":\"192.0.2.8\"}],\"ports\":[{\"name\":\"https\",\"port\":1,",
                            "{\"addresses\":[{\"ip\":\"192.0.2.7\"},{\"ip\":\"192.0.2.9\"}],\"ports\":[{\"name\":\"https\",\"port\":6443,");
            assertThat(registry.catalog().get(ENDPOINT_SLICES_RESOURCE, "default", "kubernetes-ipv4-6443"))
                    .isNotNull();

            KubernetesEndpoints.publish(registry, List.of());
            assertThat(registry.catalog().get(ENDPOINT_SLICES_RESOURCE, "default", "kubernetes-ipv4-6443"))
                    .isNull();
            assertThat(publishedJson(registry, ENDPOINTS_RESOURCE)).isNull();
            assertThat(publishedJson(registry, ENDPOINT_SLICES_RESOURCE)).isNull();
        }
    }

    private static @Nullable String publishedJson(Registry registry, GroupVersionResource resource) {
        CachedObject cached = registry.catalog().get(resource, "default", "kubernetes");
        return cached == null ? null : Json.text(cached.tree());
    }
}
