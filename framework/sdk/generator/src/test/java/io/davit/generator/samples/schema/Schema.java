package io.davit.generator.samples.schema;

import io.fabric8.generator.annotation.Default;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.Pattern;

@Group("example.com")
@Version("v1")
public class Schema extends CustomResource<Schema.Spec, Schema.Status> implements Namespaced {
    public record Spec(
            @Default("utf8mb4") @Pattern(regexp = "[a-z0-9]+")
            String encoding) {}

    public record Status(String url, String secret) {}
}
