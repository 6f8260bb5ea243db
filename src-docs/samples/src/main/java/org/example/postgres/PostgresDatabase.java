package org.example.postgres;

import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;

@Group("postgres.example.com")
@Version("v1")
public class PostgresDatabase extends CustomResource<PostgresDatabase.Spec, PostgresDatabase.Status>
        implements Namespaced {

    public record Spec(@NotBlank @ValidationRule(value = "self == oldSelf", message = "is immutable") String server) {}

    public record Status(String url, String secret) {}
}
