package org.example.hosting;

import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;

/** A service that runs in the cluster of its region. */
@Group("hosting.example.org")
@Version("v1")
public class App extends CustomResource<App.Spec, App.Status> implements Namespaced {

    public record Spec(@NotBlank String region, @NotBlank String image) {}

    public record Status(@PrinterColumn int available) {}
}
