package com.example.webpages;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import org.junit.jupiter.api.Test;

/** Runs the operators against an API server in memory. */
@OperatorTest
class DatabasesTest {

    @Test
    void publishesTheUrl(TestCluster cluster) {
        Database database = cluster.apply("/orders.yaml");

        String url = cluster.awaitReady(database).getStatus().url();

        assertThat(url).endsWith("_orders");
        assertThat(cluster.get(ConfigMap.class, "orders").getData()).containsEntry("url", url);
    }
}
