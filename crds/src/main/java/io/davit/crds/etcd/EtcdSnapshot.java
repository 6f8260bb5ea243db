package io.davit.crds.etcd;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Failure;
import io.davit.operator.Reconciled;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@JsonClassDescription("A full snapshot of an etcd cluster. Its Verified condition reports whether a test restore"
        + " matched etcd's data. Deleting an EtcdSnapshot does not delete the stored snapshot; only its"
        + " schedule's retention does.")
@Group("davit.io")
@Version("v1")
@Reconciled
public class EtcdSnapshot extends CustomResource<EtcdSnapshot.Spec, EtcdSnapshot.Status> implements Namespaced {

    public record Spec(
            @JsonPropertyDescription(
                    "The etcd cluster to snapshot. If omitted, the snapshot is of the store of davit up itself.")
            @Nullable
            EtcdConnection etcd,

            @JsonPropertyDescription("The BackupLocation in this namespace that stores the snapshot. Defaults to the"
                    + " operator's default location.")
            @Nullable
            LocalObjectReference locationRef,

            @JsonPropertyDescription("The EtcdSnapshotSchedule that this snapshot belongs to, if any.") @Nullable
            LocalObjectReference scheduleRef,

            @JsonPropertyDescription("The time the snapshot was due. Set only for scheduled snapshots.") @Nullable
            Instant scheduledTime) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Status(
            @PrinterColumn(name = "Progress")
            @JsonPropertyDescription("A human-readable description of the current step or the result.")
            @Nullable
            String progress,

            @JsonPropertyDescription("The time the snapshot started.") @Nullable
            Instant startTime,

            @JsonPropertyDescription("The time the snapshot completed, including verification.") @Nullable
            Instant completionTime,

            @PrinterColumn @JsonPropertyDescription("The last etcd revision in the snapshot.") @Nullable
            Long revision,

            @JsonPropertyDescription("The size of the snapshot, in bytes.") @Nullable
            Long bytes,

            @JsonPropertyDescription("The number of bytes that this snapshot added to the location.") @Nullable
            Long storedBytes,

            @JsonPropertyDescription("The client URL of the member that the snapshot was taken from.") @Nullable
            String endpoint,

            @JsonPropertyDescription("The result of verifying the snapshot with a test restore.")
            BackupRun.@Nullable Verification verification,

            @JsonPropertyDescription("The cause of the failure, if the snapshot failed permanently.") @Nullable
            Failure failure,

            @JsonPropertyDescription("The number of times the operator restarted while taking the snapshot. The third"
                    + " restart fails the snapshot.")
            @Nullable
            Integer restarts) {

        /** Returns a copy with the given restart count. */
        public Status withRestarts(int count) {
            return new Status(
                    progress,
                    startTime,
                    completionTime,
                    revision,
                    bytes,
                    storedBytes,
                    endpoint,
                    verification,
                    failure,
                    count == 0 ? null : count);
        }
    }
}
