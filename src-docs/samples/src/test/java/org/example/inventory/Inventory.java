package org.example.inventory;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;
import java.util.Map;

@Group("example.com")
@Version("v1")
public class Inventory extends CustomResource<Inventory.Spec, Inventory.Status> implements Namespaced {

    public record Spec(@NotBlank String group) {}

    public record Status(Map<String, Integer> objects) {}
}
