package io.davit.controllers.replicas;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/** What the replicas look after. */
@Group("replicas.davit.example")
@Version("v1")
public class Lamp extends CustomResource<Lamp.Spec, Void> implements Namespaced {

    private static final long serialVersionUID = 1;

    public record Spec(String colour) {}
}
