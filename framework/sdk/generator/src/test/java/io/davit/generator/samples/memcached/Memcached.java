package io.davit.generator.samples.memcached;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;

@Group("cache.example.com")
@Version("v1alpha1")
public class Memcached extends CustomResource<Memcached.Spec, Memcached.Status> implements Namespaced {
    public record Spec(@Min(1) @Max(5) int size) {}

    public record Status(List<String> nodes) {}
}
