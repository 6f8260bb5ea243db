package io.davit.crds.etcd;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.davit.crds.backup.Failure;
import io.davit.operator.Reconciled;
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

@JsonClassDescription("Restores an etcd cluster from a snapshot, or replaces one lost member of a running cluster. An"
        + " EtcdRestore runs once, even if it is deleted and recreated; to run again, it needs a different"
        + " name or spec.")
@Group("davit.io")
@Version("v1")
@Reconciled
public class EtcdRestore extends CustomResource<EtcdRestore.Spec, EtcdRestore.Status> implements Namespaced {

    @ValidationRule(
            value = "has(self.etcd) != (has(self.schedule) || has(self.snapshot))",
            message =
                    "specify either schedule or snapshot to restore a lost cluster, or etcd to replace one lost member")
    @ValidationRule(
            value = "has(self.etcd) ? size(self.members) == 1 : self.members.all(m, has(m.claimName))",
            message = "every member needs a claimName to restore a cluster; with etcd, specify exactly one member")
    @ValidationRule(
            value = "self.members.all(m, self.members.exists_one(n, n.name == m.name))",
            message = "member names must be unique")
    @ValidationRule(
            value = "!has(self.toRevision) || !has(self.toTime)",
            message = "set toRevision or toTime, not both")
    public record Spec(
            @PrinterColumn
            @JsonPropertyDescription(
                    "The name of the EtcdSnapshotSchedule to restore from. The object does not have to exist.")
            @Nullable
            String schedule,

            @JsonPropertyDescription(
                    "The name of the EtcdSnapshot to restore. Defaults to the latest verified"
                            + " snapshot of the schedule. Required if several clusters have snapshots of the schedule and this cluster has none.")
            @Nullable
            String snapshot,

            @JsonPropertyDescription(
                    "Restores up to this etcd revision and omits later changes. Mutually exclusive with toTime.")
            @Nullable
            Long toRevision,

            @JsonPropertyDescription("The BackupLocation in this namespace that stores the snapshots. Defaults to the"
                    + " operator's default location.")
            @Nullable
            LocalObjectReference locationRef,

            @JsonPropertyDescription("A running etcd cluster in which to replace one lost member. Mutually exclusive"
                    + " with schedule and snapshot.")
            @Nullable
            EtcdConnection etcd,

            @Size(min = 1, max = 15)
            @JsonPropertyDescription(
                    "All members of the cluster to restore or, if etcd is set, the one member to replace.")
            List<Member> members,

            @Default("false")
            @JsonPropertyDescription(
                    "If true, deletes the members' existing data. By default, existing data is never overwritten.")
            boolean overwrite,

            @Default("docker.io/library/busybox:1.37")
            @JsonPropertyDescription(
                    "The image of the pods that write to the PersistentVolumeClaims. It must provide sh and sleep.")
            String image,

            @JsonPropertyDescription(
                    "Restores up to this time, such as 2026-03-01T12:00:00Z, and omits later changes."
                            + " The restore fails if the state at that time was not recorded. Mutually exclusive with toRevision.")
            @Nullable
            Instant toTime) {}

    public record Member(
            @NotBlank @Size(max = 253) @JsonPropertyDescription("The name of the member, as in etcd's --name flag.")
            String name,

            @NotEmpty
            @JsonPropertyDescription("The peer URLs of the member, as in etcd's --initial-advertise-peer-urls flag,"
                    + " such as http://etcd-0.etcd.shop.svc:2380.")
            List<@NotBlank String> peerURLs,

            @JsonPropertyDescription("The PersistentVolumeClaim in this namespace that holds the member's data. No pod"
                    + " may use it during the restore.")
            @Nullable
            String claimName,

            @Pattern(regexp = "[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*")
            @JsonPropertyDescription(
                    "The data directory within the volume, such as default.etcd. Defaults to the root of the volume.")
            @Nullable
            String directory) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Status(
            @PrinterColumn(name = "Progress")
            @JsonPropertyDescription("A human-readable description of the current step or the result.")
            @Nullable
            String progress,

            @JsonPropertyDescription("The name of the EtcdSnapshot being restored.") @Nullable
            String snapshot,

            @JsonPropertyDescription("The last revision of the original cluster that was restored.") @Nullable
            Long revision,

            @JsonPropertyDescription("The names of the members that have been restored.") @Nullable
            List<String> members,

            @JsonPropertyDescription("The time the restore finished. A finished EtcdRestore does not run again.")
            @Nullable
            Instant completionTime,

            @JsonPropertyDescription("The cause of the failure, if the restore failed permanently.") @Nullable
            Failure failure,

            @JsonPropertyDescription("The number of times the operator restarted during the restore. The third restart"
                    + " fails the restore.")
            @Nullable
            Integer restarts,

            @JsonPropertyDescription("The revision at which the restored cluster continues. It is higher than every"
                    + " revision that the location has recorded.")
            @Nullable
            Long continuedRevision,

            @JsonPropertyDescription("A human-readable description of when the original cluster was in the restored"
                    + " state, such as 2026-03-01T12:00:00Z. It has a warning if toTime may not have been met.")
            @Nullable
            String restoredState) {

        /** Returns a copy with the given restart count. */
        public Status withRestarts(int count) {
            return new Status(
                    progress,
                    snapshot,
                    revision,
                    members,
                    completionTime,
                    failure,
                    count == 0 ? null : count,
                    continuedRevision,
                    restoredState);
        }
    }
}
