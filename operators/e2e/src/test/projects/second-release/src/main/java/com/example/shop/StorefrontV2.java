package com.example.shop;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;

@Group("example.com")
@Kind("Storefront")
@Version(value = "v2", storage = false)
public class StorefrontV2 extends CustomResource<StorefrontV2.Spec, Void> implements Namespaced {

    public record Spec(String heading, String theme) {}
}
