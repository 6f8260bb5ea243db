package com.example.queues

import io.davit.operator.Desired
import io.davit.operator.Operator
import io.davit.operator.Reported
import io.fabric8.generator.annotation.Default
import io.fabric8.kubernetes.api.model.ConfigMap
import io.fabric8.kubernetes.api.model.ConfigMapBuilder
import io.fabric8.kubernetes.api.model.Namespaced
import io.fabric8.kubernetes.client.CustomResource
import io.fabric8.kubernetes.model.annotation.Group
import io.fabric8.kubernetes.model.annotation.Version
import jakarta.validation.constraints.Min
import jakarta.validation.constraints.Size
import org.springframework.boot.autoconfigure.SpringBootApplication

@Group("example.com")
@Version("v1")
class Queue : CustomResource<Queue.Spec, Queue.Status>(), Namespaced {

    data class Spec(
        val topic: String,
        @Min(0) val partitions: Int,
        val description: String?,
        val isDurable: Boolean = true,
        @Default("3") val replicas: Int = 3,
        val consumers: List<Consumer> = emptyList(),
    )

    data class Consumer(val name: String, val tags: List<@Size(max = 8) String> = listOf("all"))

    data class Status(val consumers: Int = 0, val address: String? = null)
}

@Operator
class Queues {

    @Desired
    fun consumers(queue: Queue): List<ConfigMap> =
        queue.spec.consumers.map {
            ConfigMapBuilder()
                .withNewMetadata().withName(it.name).endMetadata()
                .addToData("settings", "${it.tags} ${queue.spec.replicas} ${queue.spec.isDurable}")
                .build()
        }

    @Reported
    fun status(queue: Queue, consumers: List<ConfigMap>) = Queue.Status(consumers.size, "queue://${queue.spec.topic}")
}

@SpringBootApplication
open class QueuesApplication
