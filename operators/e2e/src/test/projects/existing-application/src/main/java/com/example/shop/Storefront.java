package com.example.shop;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;

/** A storefront that shows the shop’s products. */
@Group("example.com")
@Version("v1")
public class Storefront extends CustomResource<Storefront.Spec, Void> implements Namespaced {

    /** @param title The heading of the start page. */
    public record Spec(@NotBlank String title) {}
}
