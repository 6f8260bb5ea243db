package io.davit.test.ports;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

@Group("ports.davit.test")
@Version("v1")
public class Ferry extends CustomResource<Ferry.Spec, Void> implements Namespaced {

    private static final long serialVersionUID = 1;

    public record Spec(String port, boolean privileged) {}
}
