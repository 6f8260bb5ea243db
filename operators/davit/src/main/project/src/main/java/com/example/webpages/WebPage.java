package com.example.webpages;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;

// The CustomResourceDefinition is generated from this class, with its Javadoc as descriptions.
/** A static page that nginx serves. */
@Group("example.com")
@Version("v1")
public class WebPage extends CustomResource<WebPage.Spec, WebPage.Status> implements Namespaced {

    /** @param html The content of the page. */
    public record Spec(@NotBlank String html) {}

    public record Status(String url) {}
}
