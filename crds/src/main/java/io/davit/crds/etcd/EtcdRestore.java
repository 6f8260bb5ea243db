package io.davit.crds.etcd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.davit.crds.backup.Failure;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Restores an etcd cluster from a snapshot, or replaces one lost member of a running cluster. An EtcdRestore runs once,
 * even if it is deleted and recreated; to run again, it needs a different name or spec.
 */
@Group("davit.io")
@Version("v1")
public class EtcdRestore extends CustomResource<EtcdRestore.Spec, EtcdRestore.Status> implements Namespaced {

    @ValidationRule(
            value = "has(self.etcd) != (has(self.schedule) || has(self.snapshot))",
            message =
                    "name a schedule or a snapshot to restore a lost cluster, or in etcd a cluster that has lost one member")
    @ValidationRule(
            value = "has(self.etcd) ? size(self.members) == 1 : self.members.all(m, has(m.claimName))",
            message =
                    "a cluster is restored into the claims of its members, each with claimName; with etcd, name one member")
    @ValidationRule(
            value = "self.members.all(m, self.members.exists_one(n, n.name == m.name))",
            message = "give each member a name of its own")
    @ValidationRule(
            value = "!has(self.toRevision) || !has(self.toTime)",
            message = "set toRevision or toTime, not both")
    public record Spec(
            @PrinterColumn
            @JsonPropertyDescription(
                    "The EtcdSnapshotSchedule whose snapshots are restored." + " It need not exist any more.")
            @Nullable
            String schedule,

            @JsonPropertyDescription("The EtcdSnapshot. By default it is the newest verified one of the schedule.")
            @Nullable
            String snapshot,

            @JsonPropertyDescription("Leaves out what was changed after this revision of etcd.") @Nullable
            Long toRevision,

            @JsonPropertyDescription("The BackupLocation in this namespace that has the snapshots."
                    + " By default it is the operator's own.")
            @Nullable
            LocalObjectReference locationRef,

            @JsonPropertyDescription("The cluster that has lost one member, and goes on without it.") @Nullable
            EtcdConnection etcd,

            @Size(min = 1, max = 15)
            @JsonPropertyDescription("All members of the restored cluster, or the one that was lost.")
            List<Member> members,

            @Default("false")
            @JsonPropertyDescription("Deletes the data that members have. By default nothing is restored over them.")
            boolean overwrite,

            @Default("docker.io/library/busybox:1.37")
            @JsonPropertyDescription(
                    "The image of the pods that write into the claims. It has the commands sh and sleep.")
            String image,

            @JsonPropertyDescription("Omits the changes that were made after this time, such as 2026-03-01T12:00:00Z.")
            @Nullable
            Instant toTime) {

        /** Creates a spec without {@code toTime}. */
        public Spec(
                @Nullable String schedule,
                @Nullable String snapshot,
                @Nullable Long toRevision,
                @Nullable LocalObjectReference locationRef,
                @Nullable EtcdConnection etcd,
                List<Member> members,
                boolean overwrite,
                String image) {
            this(schedule, snapshot, toRevision, locationRef, etcd, members, overwrite, image, null);
        }
    }

    public record Member(
            @NotBlank @Size(max = 253) @JsonPropertyDescription("As etcd's --name.")
            String name,

            @NotEmpty
            @JsonPropertyDescription(
                    "As etcd's --initial-advertise-peer-urls, such as http://etcd-0.etcd.shop.svc:2380.")
            List<@NotBlank String> peerURLs,

            @JsonPropertyDescription(
                    "The PersistentVolumeClaim in this namespace that has its data." + " No pod may use it meanwhile.")
            @Nullable
            String claimName,

            @Pattern(regexp = "[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*")
            @JsonPropertyDescription(
                    "The data directory in that volume, such as default.etcd." + " By default it is the volume itself.")
            @Nullable
            String directory) {}

    public record Status(
            @PrinterColumn(name = "Progress")
            @JsonPropertyDescription("What happens now, or what became of it.")
            @Nullable
            String progress,

            @JsonPropertyDescription("The EtcdSnapshot that is restored.") @Nullable
            String snapshot,

            @JsonPropertyDescription("The last revision of the lost cluster that is back.") @Nullable
            Long revision,

            @JsonPropertyDescription("The members that are done.") @Nullable
            List<String> members,

            @JsonPropertyDescription("When it ended. It does not begin again.") @Nullable
            Instant completionTime,

            @JsonPropertyDescription("Why it was given up, if it was.") @Nullable
            Failure failure,

            @JsonPropertyDescription(
                    "How often the operator stopped while it worked on the restore. The third time fails it.")
            @Nullable
            Integer restarts) {

        /** Creates a status without restarts. */
        public Status(
                @Nullable String progress,
                @Nullable String snapshot,
                @Nullable Long revision,
                @Nullable List<String> members,
                @Nullable Instant completionTime,
                @Nullable Failure failure) {
            this(progress, snapshot, revision, members, completionTime, failure, null);
        }

        /** Returns a copy with the given restart count. */
        public Status withRestarts(int count) {
            return new Status(
                    progress, snapshot, revision, members, completionTime, failure, count == 0 ? null : count);
        }
    }
}
