package io.davit.webhook;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A second API version, with the dimensions in a nested object. */
@Group("harbour.example.com")
@Version(value = "v2", storage = false)
@Kind("Boat")
public class BoatV2 extends CustomResource<BoatV2.Spec, Boat.Status> implements Namespaced {

    public record Size(Integer length) {}

    public record Spec(
            String name,
            @Nullable Size size,
            @Nullable String colour,
            @Nullable Duration turnaround) {}
}
