package io.davit.test.controllers.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.Store;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After an upgrade, an operator continues with the last spec that release aad822a5 accepted. */
@Tag("slow")
class ReleasedAcceptedSpecTest {

    @Test
    void failsOverWithTheAcceptedSpecWhileAnEditIsRejected() throws IOException {
        CombinedOperators.Script script = new CombinedOperators.Script();
        script.primaryUp = false;
        try (Store store = ReleasedCluster.loadStore("aad822a5/accepted-spec");
                ReleasedCluster cluster = new ReleasedCluster(store)) {
            KubernetesClient client = cluster.client;
            assertThat(client.resources(Quorum.class)
                            .withName("a")
                            .require()
                            .getSpec()
                            .image())
                    .isEqualTo("forbidden");
            assertThat(primary(client)).isEqualTo("a-0");

            try (var operator = cluster.start(beans -> beans.registerBean(
                    CombinedOperators.Failover.class, () -> new CombinedOperators.Failover(script)))) {
                QuorumTests.awaitUntil(() -> primary(client).equals("a-1"));
            }

            StatefulSetSpec members =
                    client.apps().statefulSets().withName("a").require().getSpec();
            assertThat(members.getReplicas()).isEqualTo(2);
            assertThat(members.getTemplate()
                            .getSpec()
                            .getContainers()
                            .getFirst()
                            .getImage())
                    .isEqualTo("db:1");
        }
    }

    private static String primary(KubernetesClient client) {
        return Objects.requireNonNull(
                client.configMaps().withName("a").require().getData().get("primary"));
    }
}
