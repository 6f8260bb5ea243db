package com.example.webpages;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;

/** The resource of {@code davit new}, with the fields that a rollout needs. */
@Group("example.com")
@Version("v1")
public class WebPage extends CustomResource<WebPage.Spec, WebPage.Status> implements Namespaced {

    public record Spec(@NotBlank String html, String image, int replicas) {}

    public record Status(String url, Integer readyReplicas) {}
}
