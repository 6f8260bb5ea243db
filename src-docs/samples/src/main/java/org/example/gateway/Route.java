package org.example.gateway;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.List;

/** Sends the requests for a path to a Service. */
@Group("gateway.example.com")
@Version("v1")
public class Route extends CustomResource<Route.Spec, Route.Status> implements Namespaced {

    public record Spec(
            @NotNull String proxy,
            @NotNull @Pattern(regexp = "^/[-a-z0-9/]*$") String path,
            @NotNull @Pattern(regexp = "^[-a-z0-9]+$") String service,
            List<String> filters) {

        public Spec {
            filters = filters == null ? List.of() : filters;
        }
    }

    public record Status(List<GatewayCondition> conditions) {}
}
