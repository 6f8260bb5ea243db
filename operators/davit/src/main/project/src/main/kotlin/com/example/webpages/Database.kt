package com.example.webpages

import io.fabric8.kubernetes.api.model.Namespaced
import io.fabric8.kubernetes.client.CustomResource
import io.fabric8.kubernetes.model.annotation.Group
import io.fabric8.kubernetes.model.annotation.Version
import jakarta.validation.constraints.Min

/** The custom resource. Its CustomResourceDefinition is generated from this class. */
@Group("example.com")
@Version("v1")
class Database : CustomResource<Database.Spec, Database.Status>(), Namespaced {

    data class Spec(@Min(1) val gigabytes: Int)

    data class Status(val url: String?)
}
