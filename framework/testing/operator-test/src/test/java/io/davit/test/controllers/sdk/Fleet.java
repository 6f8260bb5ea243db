package io.davit.test.controllers.sdk;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/** Some ships, with a log book for all. */
@Group("example.com")
@Version("v1")
public class Fleet extends CustomResource<Fleet.Spec, Void> implements Namespaced {

    private static final long serialVersionUID = 1;

    public record Spec(int ships) {}
}
