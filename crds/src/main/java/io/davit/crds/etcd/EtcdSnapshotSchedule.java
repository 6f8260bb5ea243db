package io.davit.crds.etcd;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.davit.crds.backup.StorageStatus;
import io.davit.crds.backup.Takeover;
import io.davit.operator.Reconciled;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Positive;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@JsonClassDescription(
        "Defines the schedule and retention of etcd snapshots. Changes between snapshots are recorded" + " as well.")
@Group("davit.io")
@Version("v1")
@Reconciled
public class EtcdSnapshotSchedule extends CustomResource<EtcdSnapshotSchedule.Spec, EtcdSnapshotSchedule.Status>
        implements Namespaced {

    public record Spec(
            @JsonPropertyDescription(
                    "The etcd cluster to snapshot. If omitted, the snapshots are of the store of davit up itself.")
            @Nullable
            EtcdConnection etcd,

            @PrinterColumn @NotBlank @JsonPropertyDescription("The schedule in cron format, such as \"0 * * * *\".")
            String schedule,

            @JsonPropertyDescription("The time zone of the schedule, such as Europe/Berlin. Defaults to UTC.") @Nullable
            String timeZone,

            @Default("false") @JsonPropertyDescription("If true, no snapshots are started. Changes are still recorded.")
            boolean suspend,

            @Default("5") @Positive @JsonPropertyDescription("The number of most recent verified snapshots to keep.")
            int retention,

            @Default("true")
            @JsonPropertyDescription("If true, continuously records the changes after each snapshot, so that only the"
                    + " last few seconds can be lost. Applies only if etcd is set.")
            boolean keepChanges,

            @JsonPropertyDescription("The BackupLocation in this namespace that stores the snapshots. Defaults to the"
                    + " operator's default location.")
            @Nullable
            LocalObjectReference locationRef,

            @JsonPropertyDescription("Extends retention to snapshots that other clusters wrote to the location. By"
                    + " default, those snapshots are never deleted.")
            @Nullable
            Takeover takeover) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Status(
            @PrinterColumn(name = "Last Verified")
            @JsonPropertyDescription("The start time of the latest verified snapshot.")
            @Nullable
            Instant lastVerifiedTime,

            @JsonPropertyDescription("The last time a snapshot was due.") @Nullable
            Instant lastScheduleTime,

            @JsonPropertyDescription("The next time a snapshot is due.") @Nullable
            Instant nextScheduleTime,

            @PrinterColumn(name = "Restorable")
            @JsonPropertyDescription("The latest etcd revision known to be restorable.")
            @Nullable
            Long restorableRevision,

            @JsonPropertyDescription("The number of scheduled snapshots that did not start in time.")
            long missedSnapshots,

            @JsonPropertyDescription("What the location held when it was last read.") @Nullable
            StorageStatus storage,

            @JsonPropertyDescription(
                    "The time the spec last changed. Earlier failures do not count against the current spec.")
            @Nullable
            Instant specChangeTime) {}
}
