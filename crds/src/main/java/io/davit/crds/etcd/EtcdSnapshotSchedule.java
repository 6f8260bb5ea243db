package io.davit.crds.etcd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.davit.crds.backup.Takeover;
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

/** Defines the schedule and retention of etcd snapshots. Changes between snapshots are recorded as well. */
@Group("davit.io")
@Version("v1")
public class EtcdSnapshotSchedule extends CustomResource<EtcdSnapshotSchedule.Spec, EtcdSnapshotSchedule.Status>
        implements Namespaced {

    public record Spec(
            @JsonPropertyDescription("The cluster that snapshots are taken of."
                    + " Without it, they are of what davit up keeps its objects in itself.")
            @Nullable
            EtcdConnection etcd,

            @PrinterColumn
            @NotBlank
            @JsonPropertyDescription("When snapshots are taken, as a cron expression such as \"0 * * * *\".")
            String schedule,

            @JsonPropertyDescription("The time zone of the schedule, such as Europe/Berlin. The default is UTC.")
            @Nullable
            String timeZone,

            @Default("false")
            @JsonPropertyDescription("No snapshots are started while this is true. Changes are still kept.")
            boolean suspend,

            @Default("5") @Positive @JsonPropertyDescription("How many verified snapshots are kept, the newest ones.")
            int retention,

            @Default("true")
            @JsonPropertyDescription(
                    "With etcd: keeps each change after a snapshot, too, so that only the last seconds can be lost.")
            boolean keepChanges,

            @JsonPropertyDescription("The BackupLocation in this namespace that the copies go to."
                    + " By default it is the operator's own.")
            @Nullable
            LocalObjectReference locationRef,

            @JsonPropertyDescription(
                    "Applies retention also to the snapshots of other clusters, which are kept otherwise.")
            @Nullable
            Takeover takeover) {

        /** Creates a spec without a takeover. */
        public Spec(
                @Nullable EtcdConnection etcd,
                String schedule,
                @Nullable String timeZone,
                boolean suspend,
                int retention,
                boolean keepChanges,
                @Nullable LocalObjectReference locationRef) {
            this(etcd, schedule, timeZone, suspend, retention, keepChanges, locationRef, null);
        }
    }

    public record Status(
            @PrinterColumn(name = "Last Verified")
            @JsonPropertyDescription("When the newest verified snapshot was started.")
            @Nullable
            Instant lastVerifiedTime,

            @JsonPropertyDescription("When a snapshot was due last.") @Nullable
            Instant lastScheduleTime,

            @JsonPropertyDescription("When the next one is due.") @Nullable
            Instant nextScheduleTime,

            @PrinterColumn(name = "Restorable")
            @JsonPropertyDescription("The last revision of etcd that can be restored, as it was known last.")
            @Nullable
            Long restorableRevision,

            @JsonPropertyDescription("Snapshots that were due and did not start in time.")
            long missedSnapshots) {}
}
