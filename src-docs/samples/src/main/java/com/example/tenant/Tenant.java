package com.example.tenant;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotEmpty;
import java.util.List;
import java.util.Map;

@Group("example.com")
@Version("v1")
public class Tenant extends CustomResource<Tenant.Spec, Tenant.Status> {

    public record Spec(
            @NotEmpty List<String> stages,
            @NotEmpty List<String> administrators,
            Map<String, Quantity> quota) {}

    public record Status(List<String> namespaces) {}
}
