package com.example.peer;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;

/** Pods that the operator selects by their labels, and does not own. */
@Group("example.com")
@Version("v1")
public class Pool extends CustomResource<Pool.Spec, Pool.Status> implements Namespaced {
    public record Spec(String purpose) {}

    public record Status(Long running, Long observedGeneration, List<Condition> conditions) {}
}
