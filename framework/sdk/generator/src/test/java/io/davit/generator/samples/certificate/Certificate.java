package io.davit.generator.samples.certificate;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Positive;
import java.time.Instant;
import java.util.List;

@Group("example.com")
@Version("v1")
public class Certificate extends CustomResource<Certificate.Spec, Certificate.Status> implements Namespaced {
    public record Spec(
            @NotEmpty List<String> dnsNames,
            @NotBlank String issuer,
            @Positive int days) {}

    public record Status(String secret, Instant notAfter) {}
}
