package io.davit.test.controllers.sdk;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/** Has to be closed before it goes. */
@Group("example.com")
@Version("v1")
public class Dock extends CustomResource<Void, Void> implements Namespaced {

    private static final long serialVersionUID = 1;
}
