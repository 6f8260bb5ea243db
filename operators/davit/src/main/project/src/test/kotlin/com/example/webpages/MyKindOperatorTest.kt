package com.example.webpages

import my.api.MyKind
import io.davit.test.OperatorTest
import io.davit.test.TestCluster
#if example
import io.fabric8.kubernetes.api.model.ConfigMap
#end
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test

/** Runs the operators against an embedded API server, which has the CRD in src/main/api. */
@OperatorTest
class MyKindOperatorTest {

    @Test
#if example
    fun `creates the settings`(cluster: TestCluster) {
        val resource: MyKind = cluster.apply("/mykind.yaml")

#if cluster
        val settings = cluster.`in`("default").await(ConfigMap::class.java, "example-mykind")
#else
        val settings = cluster.await(ConfigMap::class.java, "example-mykind")
#end

        assertThat(settings.data).containsEntry("owner", resource.metadata.name)
    }
#else
    fun `installs the CRD`(cluster: TestCluster) {
        // Complete mykind.yaml, and then create the resource with cluster.apply("/mykind.yaml").
        assertThat(cluster.list(MyKind::class.java)).isEmpty()
    }
#end
}
