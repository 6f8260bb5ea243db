package io.davit.test.controllers.sdk;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/** Opens when its tower is manned. */
@Group("example.com")
@Version("v1")
public class Harbour extends CustomResource<Harbour.Spec, Void> implements Namespaced {

    private static final long serialVersionUID = 1;

    /** @param image of the tower */
    public record Spec(String image) {}
}
