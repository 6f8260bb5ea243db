package com.example.peer;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;

/** An account in an external HTTP service. */
@Group("example.com")
@Version("v1")
public class Account extends CustomResource<Account.Spec, Account.Status> implements Namespaced {
    public record Spec(String plan) {}

    public record Status(String plan, Long observedGeneration, List<Condition> conditions) {}
}
