package org.example.account;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;

@Group("example.org")
@Version("v1")
public class Account extends CustomResource<Account.Spec, Account.Status> implements Namespaced {

    public record Spec(@NotBlank String plan, @NotBlank String secretName) {}

    public record Status(String id) {}
}
