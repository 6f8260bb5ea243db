package io.davit.development;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

@Group("example.com")
@Version("v1")
public class Boat extends CustomResource<Boat.Spec, Void> implements Namespaced {
    public record Spec(int seats) {}
}
