package org.example.gateway;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotNull;
import java.util.List;

/** An nginx server for the routes that name it. */
@Group("gateway.example.com")
@Version("v1")
public class Proxy extends CustomResource<Proxy.Spec, Proxy.Status> implements Namespaced {

    public record Spec(@NotNull String image) {}

    public record Status(Integer attachedRoutes, List<GatewayCondition> conditions) {}
}
