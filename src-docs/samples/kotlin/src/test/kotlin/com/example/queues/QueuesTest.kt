package com.example.queues

import io.davit.generator.crd.CrdGenerator
import io.davit.test.OperatorTest
import io.davit.test.TestCluster
import io.fabric8.kubernetes.api.model.ConfigMap
import io.fabric8.kubernetes.client.CustomResource
import io.fabric8.kubernetes.model.annotation.Group
import io.fabric8.kubernetes.model.annotation.Version
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test

@Tag("slow")
@OperatorTest
class QueuesTest {

    @Test
    fun `reads data classes with their default values`(cluster: TestCluster) {
        val queue: Queue = cluster.apply(
            """
            apiVersion: example.com/v1
            kind: Queue
            metadata: {name: orders}
            spec: {topic: orders, partitions: 2, consumers: [{name: billing}]}
            """.trimIndent()
        )

        assertThat(cluster.awaitReady(queue).status).isEqualTo(Queue.Status(1, "queue://orders"))
        assertThat(cluster.get(ConfigMap::class.java, "billing").data).containsEntry("settings", "[all] 3 true")
    }

    @Test
    fun `requires what is neither nullable nor has a default value`() {
        val crd = CrdGenerator.of(listOf(Queue::class.java)).single()
        val fields = crd.spec.versions.single().schema.openAPIV3Schema.properties
        val spec = fields.getValue("spec")
        val consumer = spec.properties.getValue("consumers").items.schema

        assertThat(spec.required).containsExactly("partitions", "topic")
        assertThat(spec.properties).containsKey("isDurable")
        assertThat(spec.properties.getValue("partitions").minimum).isZero()
        assertThat(spec.properties.getValue("replicas").default.asInt()).isEqualTo(3)
        assertThat(consumer.required).containsExactly("name")
        assertThat(consumer.properties.getValue("tags").items.schema.maxLength).isEqualTo(8)
        assertThat(fields.getValue("status").required).isEmpty()
    }

    data class Address(val url: String)

    @Group("example.com")
    @Version("v1")
    class Topic : CustomResource<Address, Address>()

    @Test
    fun `rejects a status that cannot be read before it is reported`() {
        assertThatThrownBy { CrdGenerator.of(listOf(Topic::class.java)) }
            .hasMessageContaining("Topic.status.url: a status may have only conditions")
    }
}
