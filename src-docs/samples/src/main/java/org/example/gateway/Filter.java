package org.example.gateway;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;

/** Sets a header on the requests of the routes that name it. */
@Group("gateway.example.com")
@Version("v1")
public class Filter extends CustomResource<Filter.Spec, Void> implements Namespaced {

    public record Spec(
            @NotNull @Pattern(regexp = "^[-A-Za-z0-9]+$") String header,
            @NotNull @Pattern(regexp = "^[-A-Za-z0-9]+$") String value) {}
}
