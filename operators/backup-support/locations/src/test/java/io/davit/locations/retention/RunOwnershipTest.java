package io.davit.locations.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.backup.Takeover;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class RunOwnershipTest {

    private static final List<Run> RUNS = List.of(
            newRun("of-a", "a"),
            newRun("of-b", "b"),
            newRun("of-c", "c"),
            newRun("old-with-object", null),
            newRun("old", null));

    private static Run newRun(String name, @Nullable String cluster) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        if (cluster != null) {
            metadata.put("clusterUid", cluster);
        }
        return new Run(
                new RunId("shop/nightly", name), Instant.EPOCH, Instant.EPOCH, 1, 1, 1, metadata, Optional.empty());
    }

    private static RunOwnership ownershipInClusterA(@Nullable Takeover takeover) {
        return RunOwnership.of(RUNS, "a", takeover, run -> !run.id().name().equals("old"));
    }

    private static List<String> ownedRunNames(@Nullable Takeover takeover) {
        return ownershipInClusterA(takeover).ownedRuns().stream()
                .map(run -> run.id().name())
                .toList();
    }

    @Test
    void ownsARunWithoutAClusterIdOnlyIfItsObjectExists() {
        assertThat(ownedRunNames(null)).containsExactly("of-a", "old-with-object");
        assertThat(ownershipInClusterA(null)
                        .foreignRunsNotice()
                        .toCondition()
                        .orElseThrow()
                        .getMessage())
                .contains("(3)", "{by: a, from: [b, c, unknown]}");
    }

    @Test
    void takesOverRunsOfListedClustersOnly() {
        assertThat(ownedRunNames(new Takeover("a", List.of("b", "unknown"))))
                .containsExactly("of-a", "of-b", "old-with-object", "old");
    }

    @Test
    void ignoresTakeoverByAnotherCluster() {
        assertThat(ownedRunNames(new Takeover("c", List.of("b", "unknown")))).isEqualTo(ownedRunNames(null));
    }

    @Test
    void restoredClusterOwnsNoRunsOfOriginalCluster() {
        assertThat(RunOwnership.of(RUNS, "a.0123abcd", new Takeover("a", List.of("b")), _ -> true)
                        .ownedRuns())
                .isEmpty();
    }
}
