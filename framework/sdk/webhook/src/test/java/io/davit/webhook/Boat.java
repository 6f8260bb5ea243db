package io.davit.webhook;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The custom resource of these tests. */
@Group("harbour.example.com")
@Version("v1")
public class Boat extends CustomResource<Boat.Spec, Boat.Status> implements Namespaced {

    public record Spec(
            @NotBlank String name,
            @Nullable Integer length,
            @Nullable String colour,
            @Nullable Duration turnaround) {}

    public record Status(String berth) {}
}
