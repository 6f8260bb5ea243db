package io.davit.crds.etcd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Failure;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A full snapshot of an etcd cluster. Its {@code Verified} condition reports whether a test restore matched etcd's
 * data.
 *
 * <p>Deleting an EtcdSnapshot does not delete the stored snapshot; only its schedule's retention does.
 */
@Group("davit.io")
@Version("v1")
public class EtcdSnapshot extends CustomResource<EtcdSnapshot.Spec, EtcdSnapshot.Status> implements Namespaced {

    public record Spec(
            @JsonPropertyDescription(
                    "The cluster that it is of." + " Without it, it is of what davit up keeps its objects in itself.")
            @Nullable
            EtcdConnection etcd,

            @JsonPropertyDescription("The BackupLocation in this namespace that the copy goes to."
                    + " By default it is the operator's own.")
            @Nullable
            LocalObjectReference locationRef,

            @JsonPropertyDescription("The EtcdSnapshotSchedule that it belongs to, if there is one.") @Nullable
            LocalObjectReference scheduleRef,

            @JsonPropertyDescription("When it was due, if a schedule started it.") @Nullable
            Instant scheduledTime) {}

    public record Status(
            @PrinterColumn(name = "Progress")
            @JsonPropertyDescription("What happens now, or what became of it.")
            @Nullable
            String progress,

            @JsonPropertyDescription("When it was started.") @Nullable
            Instant startTime,

            @JsonPropertyDescription("When it was complete, and restored for a test.") @Nullable
            Instant completionTime,

            @PrinterColumn @JsonPropertyDescription("The last revision of etcd that is in it.") @Nullable
            Long revision,

            @JsonPropertyDescription("The size of the snapshot, in bytes.") @Nullable
            Long bytes,

            @JsonPropertyDescription("By how many bytes the location has grown.") @Nullable
            Long storedBytes,

            @JsonPropertyDescription("The member that it is from.") @Nullable
            String endpoint,

            @JsonPropertyDescription("What became of restoring it for a test.")
            BackupRun.@Nullable Verification verification,

            @JsonPropertyDescription("Why there is none, if it was given up.") @Nullable
            Failure failure,

            @JsonPropertyDescription(
                    "How often the operator stopped while it worked on the snapshot. The third time fails it.")
            @Nullable
            Integer restarts) {

        /** Creates a status without restarts. */
        public Status(
                @Nullable String progress,
                @Nullable Instant startTime,
                @Nullable Instant completionTime,
                @Nullable Long revision,
                @Nullable Long bytes,
                @Nullable Long storedBytes,
                @Nullable String endpoint,
                BackupRun.@Nullable Verification verification,
                @Nullable Failure failure) {
            this(
                    progress,
                    startTime,
                    completionTime,
                    revision,
                    bytes,
                    storedBytes,
                    endpoint,
                    verification,
                    failure,
                    null);
        }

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
