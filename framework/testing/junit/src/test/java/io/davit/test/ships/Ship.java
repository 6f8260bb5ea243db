package io.davit.test.ships;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

@Group("davit.test")
@Version("v1")
public class Ship extends CustomResource<Ship.Spec, Ship.Status> implements Namespaced {

    private static final long serialVersionUID = 1;

    public record Spec(String cargo) {}

    public record Status(String log) {}
}
