package org.example.postgres;

import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;

@Group("postgres.example.com")
@Version("v1")
public class PostgresServer extends CustomResource<PostgresServer.Spec, PostgresServer.Status> implements Namespaced {

    /**
     * @param migration SQL that runs against the old version before a new one is rolled out
     * @param settings lines of postgresql.conf
     */
    public record Spec(
            @NotNull @Size(max = 8) @Pattern(regexp = "[0-9]+\\.[0-9]+")
            @ValidationRule(
                    value = "self.split('.')[0] == oldSelf.split('.')[0]",
                    message = "the major version cannot change")
            String version,
            @Min(1) @ValidationRule(value = "self >= oldSelf", message = "volumes cannot shrink") int storageGi,
            @Default("CHECKPOINT") String migration,
            List<String> settings,
            PodTemplateSpec podTemplate) {}

    public record Status(@PrinterColumn String host, String superuserSecret, @PrinterColumn String version) {}
}
