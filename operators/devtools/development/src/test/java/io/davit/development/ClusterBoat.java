package io.davit.development;

import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;

/** The same kind after a change that no server accepts. */
@Group("example.com")
@Version("v1")
@Kind("Boat")
public class ClusterBoat extends CustomResource<Boat.Spec, Void> {}
