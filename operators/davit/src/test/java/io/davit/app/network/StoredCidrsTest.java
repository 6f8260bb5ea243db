package io.davit.app.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.name.Cidr;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class StoredCidrsTest {

    @AutoClose
    private final Store store = MemoryStore.create();

    @Test
    void findsNothingInANewStore() {
        assertThat(StoredCidrs.read(store, null)).isEqualTo(StoredCidrs.NONE);
    }

    @Test
    void recognizesRealNodesOfAReleaseThatRecordedNoRanges() {
        put("servicecidrs/kubernetes", "{'spec': {'cidrs': ['10.0.0.0/24']}}");
        put("clusterroles/davit:node-network", "{}");

        assertThat(StoredCidrs.read(store, null))
                .isEqualTo(new StoredCidrs(Optional.of(Cidr.of("10.0.0.0/24")), Optional.empty(), true));
    }

    @Test
    void readsTheRangesOfTheLastStart() {
        put(
                "configmaps/kube-system/kubeadm-config",
                "{'data': {'ClusterConfiguration': 'networking: {serviceSubnet: 10.96.0.0/16, podSubnet: 10.244.0.0/16}'}}");

        StoredCidrs stored = StoredCidrs.read(store, null);

        assertThat(stored.hasRealNodes()).isTrue();
        assertThat(stored.previousRanges())
                .contains(new ClusterCidrs(Cidr.of("10.96.0.0/16"), Cidr.of("10.244.0.0/16")));
    }

    private void put(String key, String json) {
        store.compareAndSet("/registry/" + key, 0, json.replace('\'', '"').getBytes(UTF_8));
    }
}
