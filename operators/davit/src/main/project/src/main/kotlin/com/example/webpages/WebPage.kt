package com.example.webpages

import io.fabric8.kubernetes.api.model.Namespaced
import io.fabric8.kubernetes.client.CustomResource
import io.fabric8.kubernetes.model.annotation.Group
import io.fabric8.kubernetes.model.annotation.Version
import jakarta.validation.constraints.NotBlank

/** The custom resource. Its CustomResourceDefinition is generated from this class. */
@Group("example.com")
@Version("v1")
class WebPage : CustomResource<WebPage.Spec, WebPage.Status>(), Namespaced {

    /** A property is required unless it is nullable or has a default value. */
    data class Spec(@NotBlank val html: String)

    data class Status(val url: String?)
}
