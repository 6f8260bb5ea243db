package com.example.webpages

import io.davit.test.OperatorTest
import io.davit.test.TestCluster
import io.fabric8.kubernetes.api.model.ConfigMap
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test

/** Runs the operators against an API server in memory. */
@OperatorTest
class DatabasesTest {

    @Test
    fun `publishes the URL`(cluster: TestCluster) {
        val database: Database = cluster.apply("/orders.yaml")

        val url = cluster.awaitReady(database).status.url

        assertThat(url).endsWith("_orders")
        assertThat(cluster.get(ConfigMap::class.java, "orders").data).containsEntry("url", url)
    }
}
