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
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

@JsonClassDescription("One run of a Backup. Its Verified condition reports whether a test restore succeeded. Deleting"
        + " a BackupRun or its Backup does not delete the stored backup; retention and BackupRunDeletions do.")
@Group("davit.io")
@Version("v1")
@Reconciled
public class BackupRun extends CustomResource<BackupRun.Spec, BackupRun.Status> implements Namespaced {

    @ValidationRule(value = "has(self.backupRef.name)", message = "backupRef.name is required")
    public record Spec(
            @NotNull @JsonPropertyDescription("The Backup in this namespace that this run belongs to.")
            LocalObjectReference backupRef,

            @JsonPropertyDescription("The time the run was due. Set only for scheduled runs.") @Nullable
            Instant scheduledTime) {}

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Status(
            @PrinterColumn(name = "Progress")
            @JsonPropertyDescription("A human-readable description of the current step or the result.")
            @Nullable
            String progress,

            @JsonPropertyDescription("The time the run started.") @Nullable
            Instant startTime,

            @JsonPropertyDescription("The time the run completed, including verification.") @Nullable
            Instant completionTime,

            @PrinterColumn @JsonPropertyDescription("The number of objects backed up.") @Nullable
            Long objects,

            @JsonPropertyDescription("The size of the backed-up data in bytes, before deduplication and compression.")
            @Nullable
            Long bytes,

            @JsonPropertyDescription("The number of bytes that this run added to the location.") @Nullable
            Long storedBytes,

            @JsonPropertyDescription(
                    "The resource version at which all objects were read. Unset if they were read at different ones.")
            @Nullable
            String revision,

            @JsonPropertyDescription(
                    "The difference between the highest and the lowest resource version at which objects were read.")
            @Nullable
            Long skew,

            @JsonPropertyDescription("The result of verifying the backup with a test restore.") @Nullable
            Verification verification,

            @JsonPropertyDescription("The cause of the failure, if the run failed permanently.") @Nullable
            Failure failure,

            @JsonPropertyDescription("The number of objects that could not be recreated during verification. All other"
                    + " objects can be restored.")
            @Nullable
            Long unrestorable,

            @JsonPropertyDescription("The first 100 objects that could not be recreated during verification.") @Nullable
            List<UnrestorableObject> unrestorableObjects,

            @JsonPropertyDescription(
                    "The number of times the operator restarted during the run. The third restart fails the run.")
            @Nullable
            Integer restarts,

            @JsonPropertyDescription("Resources and discovered volumes that were unavailable during the run. Such a"
                    + " run is partial and never causes a complete run to expire.")
            @Nullable
            List<MissingResource> missing,

            @PrinterColumn
            @JsonPropertyDescription("The number of PersistentVolumeClaims whose data was backed up.")
            @Nullable
            Long volumes,

            @JsonPropertyDescription("The number of PersistentVolumeClaims whose data was not backed up. The reasons"
                    + " are in warnings and missing.")
            @Nullable
            Long omittedVolumes,

            @JsonPropertyDescription("The first 100 volumes whose files were left out because a dump covers them, such"
                    + " as volumes/shop/data-postgres-0.")
            @Nullable
            List<String> coveredVolumes,

            @PrinterColumn(name = "Warnings") @JsonPropertyDescription("The number of warnings.") @Nullable
            Long warningCount,

            @JsonPropertyDescription("The first 100 warnings. They are also stored with the backup.") @Nullable
            List<String> warnings,

            @JsonPropertyDescription("The progress of copying volumes and the output of commands. Set only while the"
                    + " backup is being written.")
            @Nullable
            Transfer transfer) {

        /** Creates a status without unrestorable objects or restarts. */
        public Status(
                @Nullable String progress,
                @Nullable Instant startTime,
                @Nullable Instant completionTime,
                @Nullable Long objects,
                @Nullable Long bytes,
                @Nullable Long storedBytes,
                @Nullable String revision,
                @Nullable Long skew,
                @Nullable Verification verification,
                @Nullable Failure failure) {
            this(
                    progress,
                    startTime,
                    completionTime,
                    objects,
                    bytes,
                    storedBytes,
                    revision,
                    skew,
                    verification,
                    failure,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null);
        }

        /** Returns a copy with the given restart count. */
        public Status withRestarts(int count) {
            return new Status(
                    progress,
                    startTime,
                    completionTime,
                    objects,
                    bytes,
                    storedBytes,
                    revision,
                    skew,
                    verification,
                    failure,
                    unrestorable,
                    unrestorableObjects,
                    count == 0 ? null : count,
                    missing,
                    volumes,
                    omittedVolumes,
                    coveredVolumes,
                    warningCount,
                    warnings,
                    transfer);
        }
    }

    public record MissingResource(
            @JsonPropertyDescription(
                    "The resource, such as certificates.example.com, *.example.com for a whole API group, or"
                            + " volumes/shop/uploads for the data of a PersistentVolumeClaim.")
            String resource,

            @JsonPropertyDescription("The reason the resource could not be read.")
            String cause) {}

    public record UnrestorableObject(
            @JsonPropertyDescription(
                    "The resource, namespace and name of the object, such as deployments.apps/shop/web.")
            String object,

            @JsonPropertyDescription("The reason the object was rejected, or the fields that differ.")
            String cause) {}

    public record Verification(
            @JsonPropertyDescription("The time verification finished.")
            Instant time,

            @JsonPropertyDescription("Whether verification succeeded.")
            boolean passed,

            @JsonPropertyDescription("The number of objects and data streams that were compared.")
            long compared,

            @JsonPropertyDescription("A summary of what was compared, or of the differences found.")
            String message) {}
}
