package io.davit.operator.runtime.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.explain.ResourceReport.Reconcile;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReconcileHistoryTest {

    private static final List<Action> WRITE =
            List.of(new Action("server", "changed", "Deployment a", List.of("spec.replicas")));

    private final ReconcileHistory history = new ReconcileHistory(20_000);

    @Test
    void keepsAWriteThroughIdleReconcilesAndMergesRetries() {
        add("a", WRITE, List.of());
        for (int i = 0; i < 50; i++) {
            add("a", List.of(), List.of(new Problem("server", Severity.WAITING, "Progressing", "0 of 1")));
            add("a", List.of(), failure("refused"));
        }

        assertThat(history.find("a", "uid-a"))
                .extracting(Reconcile::count, Reconcile::actions, Reconcile::problems)
                .containsExactly(
                        tuple(1, List.of("changed Deployment a (spec.replicas)"), List.of()),
                        tuple(50, List.of(), List.of("Failed: account: refused")));
        assertThat(history.find("a", "that of a former resource")).isEmpty();
    }

    @Test
    void keepsAWriteThroughFailuresWithVaryingMessages() {
        add("a", WRITE, List.of());
        for (int i = 0; i < 50; i++) {
            add("a", List.of(), failure("request " + i));
        }

        List<Reconcile> reconciles = history.find("a", "uid-a");
        assertThat(reconciles).hasSize(ReconcileHistory.MAX_RECONCILES_PER_RESOURCE);
        assertThat(reconciles.getFirst().actions()).hasSize(1);
        assertThat(reconciles.getLast().problems()).containsExactly("Failed: account: request 49");
    }

    @Test
    void staysWithinItsBudgetWithoutLosingAFailureToARollout() {
        add("broken", List.of(), failure("x".repeat(1_000_000)));
        for (int i = 0; i < 1000; i++) {
            add("r" + i, WRITE, List.of());
        }

        assertThat(history.find("broken", "uid-broken").getFirst().problems().getFirst())
                .hasSizeLessThan(500);
        assertThat(IntStream.range(0, 1000)
                        .filter(i -> !history.find("r" + i, "uid-r" + i).isEmpty()))
                .hasSizeBetween(10, 50)
                .endsWith(999);
    }

    private void add(String name, List<Action> actions, List<Problem> problems) {
        ConfigMap resource = new ConfigMapBuilder()
                .withNewMetadata()
                .withName(name)
                .withUid("uid-" + name)
                .endMetadata()
                .build();
        history.add(resource, Instant.EPOCH, "it changed", actions, problems);
    }

    private static List<Problem> failure(String message) {
        return List.of(new Problem("account", Severity.FAILED, "Failed", message));
    }
}
