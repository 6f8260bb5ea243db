package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.davit.operator.Reconciled;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

@JsonClassDescription("Permanently deletes a run from its location, with its BackupRun and its volume snapshots. A"
        + " BackupRunDeletion runs once; create another one to try again.")
@Group("davit.io")
@Version("v1")
@Reconciled
public class BackupRunDeletion extends CustomResource<BackupRunDeletion.Spec, BackupRunDeletion.Status>
        implements Namespaced {

    @ValidationRule(value = "self == oldSelf", message = "spec is immutable; create another BackupRunDeletion")
    @ValidationRule(
            value = "!has(self.locationRef) || has(self.locationRef.name)",
            message = "locationRef.name is required")
    public record Spec(
            @PrinterColumn
            @NotNull
            @Size(max = 317)
            @Pattern(regexp = "([a-z0-9][-a-z0-9]*/)?[a-z0-9][-a-z0-9.]*")
            @JsonPropertyDescription("The name of the run's Backup, or namespace/name for a Backup of another"
                    + " namespace. The Backup object does not have to exist.")
            String backup,

            @PrinterColumn
            @NotBlank
            @Size(max = 317)
            @JsonPropertyDescription("The name of the run in the location, including the suffix after @ if it has one.")
            String run,

            @JsonPropertyDescription("The BackupLocation in this namespace that stores the run. Defaults to the"
                    + " operator's default location.")
            @Nullable
            LocalObjectReference locationRef,

            @JsonPropertyDescription("The ID of the cluster that wrote the run, or unknown if the run records none or"
                    + " is corrupt. Required unless this cluster wrote the run.")
            @Nullable
            String cluster,

            @JsonPropertyDescription("Whether to delete the run even if it is the last verified one, or the last"
                    + " verified one that is not partial, that its cluster wrote for the Backup.")
            @Nullable
            Boolean allowLastVerified) {}

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Status(
            @JsonPropertyDescription(
                    "The time the run started. Set when the request is accepted, before anything is deleted.")
            @Nullable
            Instant runStartTime,

            @JsonPropertyDescription("The time the deletion completed.") @Nullable
            Instant completionTime,

            @JsonPropertyDescription("What the deletion left behind.") @Nullable
            List<String> warnings,

            @JsonPropertyDescription("The cause, if the request was rejected or failed permanently.") @Nullable
            Failure failure) {}
}
