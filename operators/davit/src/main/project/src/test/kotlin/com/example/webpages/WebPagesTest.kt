package com.example.webpages

import io.davit.test.OperatorTest
import io.davit.test.TestCluster
import io.fabric8.kubernetes.api.model.ConfigMap
import io.fabric8.kubernetes.api.model.apps.Deployment
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test

/** Runs the operators against an embedded API server. */
@OperatorTest
class WebPagesTest {

    @Test
    fun `serves the page`(cluster: TestCluster) {
        val page: WebPage = cluster.apply("/hello.yaml")
        cluster.simulateReady(Deployment::class.java, "hello")

        assertThat(cluster.awaitReady(page).status.url).isEqualTo("http://hello")
        assertThat(cluster.get(ConfigMap::class.java, "hello").data).containsEntry("index.html", "<h1>Ahoy</h1>")
    }
}
