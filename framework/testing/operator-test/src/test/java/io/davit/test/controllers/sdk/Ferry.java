package io.davit.test.controllers.sdk;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** A resource that moves from a java-operator-sdk reconciler to an annotated operator. */
@Group("example.com")
@Version("v1")
public class Ferry extends CustomResource<Ferry.Spec, Ferry.Status> implements Namespaced {

    private static final long serialVersionUID = 1;

    public record Spec(int cabins) {}

    public record Status(
            @Nullable String route,
            @Nullable String phase,
            @Nullable String remark) {}
}
