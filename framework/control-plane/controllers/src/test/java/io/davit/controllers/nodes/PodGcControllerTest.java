package io.davit.controllers.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.controllers.nodes.PodGcController.Action;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodGcControllerTest {

    private static Pod pod(String name, int second, @Nullable String reason) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withCreationTimestamp("2026-01-01T00:00:0%dZ".formatted(second))
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .withReason(reason)
                .endStatus()
                .build();
    }

    private static Node node(boolean ready, String taint) {
        return new NodeBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewSpec()
                .addNewTaint("NoExecute", taint, null, null)
                .endSpec()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready ? "True" : "Unknown")
                .endCondition()
                .endStatus()
                .build();
    }

    @ParameterizedTest
    @CsvSource({
        "false, '', , false, KEEP",
        "true, '', , false, DELETE",
        "false, gone, , false, ORPHANED",
        "true, n, node.kubernetes.io/unreachable, false, KEEP",
        "true, n, node.kubernetes.io/out-of-service, false, DELETE",
        "false, n, node.kubernetes.io/out-of-service, false, KEEP",
        "true, n, node.kubernetes.io/out-of-service, true, KEEP",
    })
    void decidesWhichPodsToCollect(
            boolean deleted, String nodeName, @Nullable String taint, boolean ready, Action action) {
        Pod pod = new PodBuilder(pod("p", 0, null))
                .editMetadata()
                .withDeletionTimestamp(deleted ? "2026-01-01T00:00:00Z" : null)
                .endMetadata()
                .editSpec()
                .withNodeName(nodeName)
                .endSpec()
                .build();

        assertThat(PodGcController.decideAction(pod, taint == null ? null : node(ready, taint)))
                .isEqualTo(action);
    }

    @Test
    void deletesEvictedPodsFirstThenTheOldest() {
        List<Pod> ended =
                List.of(pod("new", 9, null), pod("old", 1, null), pod("evicted", 5, "Evicted"), pod("b", 2, null));

        assertThat(names(PodGcController.excessPods(ended, 1))).containsExactly("evicted", "old", "b");
        assertThat(names(PodGcController.excessPods(ended, 4))).isEmpty();
    }

    private static Stream<String> names(List<Pod> pods) {
        return pods.stream().map(pod -> pod.getMetadata().getName());
    }
}
