package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.Annotations;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;

@JsonClassDescription("Describes a run that is stored in a BackupLocation, whichever cluster wrote it. The operator"
        + " maintains these objects. Creating, changing or deleting one does not affect the location.")
@Group("davit.io")
@Version("v1")
// No controller reconciles this kind, so the chart includes its manifest as is.
@Annotations({
    "helm.sh/resource-policy=keep",
    "argocd.argoproj.io/sync-options=Prune=false,Delete=false",
    "kustomize.toolkit.fluxcd.io/prune=disabled"
})
// Moves the default columns, which say nothing about the run, to the wide output.
@AdditionalPrinterColumn(name = "Ready", jsonPath = ".status.conditions[?(@.type==\"Ready\")].status", priority = 1)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE,
        priority = 1)
@AdditionalPrinterColumn(name = "Location", jsonPath = ".spec.locationRef.name", priority = 1)
public class StoredRun extends CustomResource<StoredRun.Spec, Void> implements Namespaced {

    public record Spec(
            @PrinterColumn
            @NotBlank
            @JsonPropertyDescription("The namespace and name of the Backup, as in spec.backup of a Restore.")
            String backup,

            @PrinterColumn @NotBlank @JsonPropertyDescription("The name of the run, as in spec.run of a Restore.")
            String run,

            @NotNull @JsonPropertyDescription("The BackupLocation in this namespace that stores the run.")
            LocalObjectReference locationRef,

            @PrinterColumn
            @NotBlank
            @JsonPropertyDescription("The ID of the cluster that wrote the run, or unknown if it was not recorded.")
            String cluster,

            @PrinterColumn(name = "Started") @NotNull @JsonPropertyDescription("The time the run started.")
            Instant startTime,

            @PrinterColumn
            @NotBlank
            @JsonPropertyDescription("The size of the backed-up data before deduplication and compression, as a"
                    + " quantity that is rounded up, such as 120Mi.")
            String size,

            @PrinterColumn @JsonPropertyDescription("Whether the run passed its latest verification.")
            boolean verified,

            @PrinterColumn(priority = 1) @JsonPropertyDescription("Whether resources were unavailable during the run.")
            boolean partial) {}
}
