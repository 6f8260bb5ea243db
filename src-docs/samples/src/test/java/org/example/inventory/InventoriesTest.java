package org.example.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import org.junit.jupiter.api.Test;

@OperatorTest
class InventoriesTest {

    @Test
    void countsKindsThatItHasNoClassFor(TestCluster cluster) {
        cluster.apply("""
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: web}
                spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
                """);
        Inventory inventory = cluster.apply("""
                apiVersion: example.com/v1
                kind: Inventory
                metadata: {name: budgets}
                spec: {group: policy}
                """);

        assertThat(cluster.awaitReady(inventory).getStatus().objects())
                .containsExactly(entry("PodDisruptionBudget", 1));
    }
}
