package io.davit.test.controllers.members;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.await.Await;
import io.davit.storage.Store;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After an upgrade, operators finish a rollout whose revision release ae011381 has recorded as proven. */
@Tag("slow")
class ReleasedProvenRevisionTest {

    @ParameterizedTest
    @ValueSource(strings = {"set", "pods"})
    void settlesAtTheProvenRevisionWithoutRestartingTheUpdatedMember(String operator) throws IOException {
        try (Store store = ReleasedCluster.loadStore("ae011381/proven");
                ReleasedCluster cluster = new ReleasedCluster(store)) {
            KubernetesClient client = cluster.client;
            String proven = memberState(client, operator)
                    .requiredAt("/last/provenRevision")
                    .asText();
            List<String> updated = updatedPods(client, operator);
            assertThat(updated).hasSize(1);

            try (var operators = cluster.startOperators(new QuorumOperators.Database())) {
                Await.atMost(Duration.ofMinutes(2))
                        .untilAsserted(
                                () -> assertThat(memberState(client, operator).path("settled"))
                                        .map(JsonNode::asText)
                                        .containsExactly(proven));
            }

            assertThat(updatedPods(client, operator)).hasSize(2).containsAll(updated);
        }
    }

    private static JsonNode memberState(KubernetesClient client, String operator) throws IOException {
        Quorum quorum =
                client.resources(Quorum.class).withName(operator + "-proven").require();
        return new ObjectMapper().readTree(quorum.getMetadata().getAnnotations().get(operator + "/member-state"));
    }

    /** Returns the UIDs of the pods with the new image. */
    private static List<String> updatedPods(KubernetesClient client, String operator) {
        return client.resources(Pod.class).list().getItems().stream()
                .filter(pod -> pod.getMetadata().getName().startsWith(operator + "-proven-")
                        && pod.getSpec().getContainers().getFirst().getImage().equals("db:2"))
                .map(pod -> pod.getMetadata().getUid())
                .toList();
    }
}
