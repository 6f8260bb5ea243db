package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.davit.operator.Reconciled;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

@JsonClassDescription("Restores a backup. A Restore runs once; to restore again, create one with another name.")
@Group("davit.io")
@Version("v1")
@Reconciled
public class Restore extends CustomResource<Restore.Spec, Restore.Status> implements Namespaced {

    /** How to treat an existing object that differs from the backup. */
    public enum ConflictPolicy {
        Skip,
        Update,
        Recreate,
        Fail
    }

    /** The stages after which a Restore can stop, in their order. */
    public enum Stage {
        Volumes,
        Databases,
        Workloads
    }

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Stages(
            @JsonPropertyDescription("The last stage to carry out. Volumes restores the configuration and the volumes,"
                    + " and starts no pod. Databases also starts the pods that dumps are restored into, and"
                    + " their prerequisites, but restores no dump."
                    + " Workloads leaves out only quotas, APIServices, admission policies and"
                    + " webhooks. Defaults to all stages.")
            @Nullable
            Stage stopAfter,

            @JsonPropertyDescription("Volumes and dumps that a later Restore brings back, such as volumes/shop/data or"
                    + " commands/shop/orders. They are not restored, and the workloads that need them are held.")
            @Nullable
            List<@NotBlank String> deferredData,

            @Default("false")
            @JsonPropertyDescription("If true, a dump fails while a Deployment or StatefulSet in its namespace, other"
                    + " than a database or a prerequisite, has replicas.")
            boolean requireStoppedClients,

            @JsonPropertyDescription("What starts before the dumps, in addition to the prerequisites that their sources"
                    + " name and in the same format, such as deployments.apps/operators/postgres.")
            @Nullable
            List<@NotBlank String> prerequisites,

            @JsonPropertyDescription("The volumes that hold a database, such as volumes/shop/data, if its pod has"
                    + " several and the source of its dump names none. The dump is restored instead of their files.")
            @Nullable
            List<@NotBlank String> coveredVolumes) {}

    @ValidationRule(
            value = "!has(self.hooks) || !has(self.stages) || !has(self.stages.stopAfter)",
            message = "hooks run after the last stage, and so cannot be combined with stages.stopAfter")
    @ValidationRule(
            value = "!has(self.drill) || self.dryRun && !has(self.hooks) && has(self.namespaces)"
                    + " && size(self.namespaces) == 1 && has(self.namespaceMapping) && !has(self.selector)"
                    + " && !has(self.resources) && !has(self.objects) && !has(self.patches)",
            message = "a drill requires dryRun, one entry in namespaces and a namespaceMapping for it, and allows no"
                    + " hooks, selector, resources, objects or patches")
    public record Spec(
            @PrinterColumn
            @NotBlank
            @JsonPropertyDescription("The name of the Backup to restore from, or namespace/name for a Backup of"
                    + " another namespace. The Backup object does not have to exist.")
            String backup,

            @JsonPropertyDescription("The name of the BackupRun to restore. Defaults to the latest verified run"
                    + " that has the requested volumes. Required if it is unclear which cluster's runs are meant.")
            @Nullable
            String run,

            @JsonPropertyDescription("The BackupLocation in this namespace that stores the backup. Defaults to the"
                    + " operator's default location.")
            @Nullable
            LocalObjectReference locationRef,

            @JsonPropertyDescription(
                    "The namespaces to restore, by their names in the backup. Defaults to everything in the backup.")
            @Nullable
            List<@NotBlank String> namespaces,

            @JsonPropertyDescription("Maps namespaces in the backup to the namespaces to restore them into.") @Nullable
            Map<String, String> namespaceMapping,

            @JsonPropertyDescription("A label selector that restricts the objects to restore.") @Nullable
            LabelSelector selector,

            @JsonPropertyDescription("The resources to restore, such as deployments.apps, secrets or *.example.com."
                    + " Use volumes for volume data and commands for the output of commands. Defaults to all.")
            @Nullable
            List<@NotBlank String> resources,

            @JsonPropertyDescription("The resources to exclude, in the same format as resources, or single"
                    + " objects and data in the format of objects, such as volumes/shop/cache.")
            @Nullable
            List<@NotBlank String> excludedResources,

            @Default("Skip")
            @JsonPropertyDescription("How to treat an existing object that differs from the backup: Skip leaves it,"
                    + " Update overwrites it, Recreate deletes and recreates it, and Fail aborts the"
                    + " restore before anything is changed. Namespaces, PVs, PVCs, CRDs, service"
                    + " accounts and RBAC objects are never deleted, and an existing PVC keeps its files.")
            ConflictPolicy conflictPolicy,

            @JsonPropertyDescription("Overrides conflictPolicy per resource, such as deployments.apps. {volumes:"
                    + " Recreate} replaces the files of existing PVCs. {commands: Update} runs restore"
                    + " commands in pods that existed before the restore. A key such as volumes/shop/data"
                    + " selects one of them.")
            @Nullable
            Map<String, ConflictPolicy> conflictPolicies,

            @JsonPropertyDescription("The resources whose status is also restored, such as certificates.example.com.")
            @Nullable
            List<@NotBlank String> statusOf,

            @Default("false")
            @JsonPropertyDescription("If true, nothing is changed, and the status reports what would be changed.")
            boolean dryRun,

            @JsonPropertyDescription("The objects to restore, by resource, namespace and name in the backup, such as"
                    + " deployments.apps/shop/web. A PVC includes its files. Defaults to all.")
            @Nullable
            List<@NotBlank String> objects,

            @JsonPropertyDescription("Maps StorageClass names in the backup to those to use instead, in PVCs, PVs"
                    + " and volume claim templates.")
            @Nullable
            Map<String, String> storageClassMapping,

            @JsonPropertyDescription("Maps image registries, or paths in them such as docker.io/bitnami, to those"
                    + " to use instead. The longest match applies. nginx stands for docker.io/library/nginx.")
            @Nullable
            Map<String, String> imageRegistryMapping,

            @Size(max = 64)
            @JsonPropertyDescription("Patches that are applied in order, after the StorageClass and image registry"
                    + " mappings and before the namespace mapping.")
            @Nullable
            List<RestorePatch> patches,

            @JsonPropertyDescription("Commands that run in pods after the restore.") @Nullable
            RestoreHooks hooks,

            @Positive
            @JsonPropertyDescription(
                    "How long the restore may take, including retries, before it fails. Defaults to no" + " deadline.")
            @Nullable
            Integer activeDeadlineSeconds,

            @JsonPropertyDescription("Adds a drill to a dry run: the volumes are restored into new PVCs in the mapped"
                    + " namespace, checked, and deleted.")
            @Nullable
            Drill drill,

            @JsonPropertyDescription("Restores only a part of the stages, so that a later Restore can continue.")
            @Nullable
            Stages stages,

            @JsonPropertyDescription("The names of PersistentVolumes to restore although their disks may be lost or in"
                    + " use by another cluster, or * for all. They get the reclaim policy Retain. By default,"
                    + " their PVCs get new volumes.")
            @Nullable
            List<@NotBlank String> reusePersistentVolumes) {}

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Status(
            @PrinterColumn(name = "Progress")
            @JsonPropertyDescription("A human-readable description of the current step or the result.")
            @Nullable
            String progress,

            @JsonPropertyDescription("The name of the BackupRun being restored.") @Nullable
            String run,

            @JsonPropertyDescription("The number of objects to restore.") @Nullable
            Long total,

            @JsonPropertyDescription("The number of objects created.") @Nullable
            Long created,

            @JsonPropertyDescription("The number of objects updated or recreated.") @Nullable
            Long updated,

            @JsonPropertyDescription(
                    "The number of objects skipped because they already existed or are never restored.")
            @Nullable
            Long skipped,

            @JsonPropertyDescription("The number of objects that could not be restored, or are held.") @Nullable
            Long failed,

            @JsonPropertyDescription(
                    "The first 100 changes and failures. For a dry run, the changes that would be made.")
            @Nullable
            List<Change> changes,

            @JsonPropertyDescription("The time the restore finished. A finished Restore does not run again.") @Nullable
            Instant completionTime,

            @JsonPropertyDescription("The cause of the failure, if the restore failed permanently.") @Nullable
            Failure failure,

            @JsonPropertyDescription("The number of times the operator restarted during the restore. The third restart"
                    + " fails the restore.")
            @Nullable
            Integer restarts,

            @JsonPropertyDescription("The first 100 warnings, such as a changed node port, a pending PVC or a filter"
                    + " that matches nothing.")
            @Nullable
            List<String> warnings,

            @JsonPropertyDescription("The progress of volume files and command output, or of the objects if the"
                    + " restore has no such data. After an operator restart, it covers only the remaining data.")
            @Nullable
            Transfer transfer,

            @JsonPropertyDescription("The result of each hook. Set once the objects and data have been restored.")
            @Nullable
            List<RestoreHooks.Status> hooks) {

        /** Returns a copy with the given transfer progress. */
        public Status withTransfer(@Nullable Transfer current) {
            return new Status(
                    progress,
                    run,
                    total,
                    created,
                    updated,
                    skipped,
                    failed,
                    changes,
                    completionTime,
                    failure,
                    restarts,
                    warnings,
                    current,
                    hooks);
        }

        /** Returns a copy with the given step and hook results. */
        public Status withHooks(@Nullable String step, @Nullable List<RestoreHooks.Status> all) {
            return new Status(
                    step,
                    run,
                    total,
                    created,
                    updated,
                    skipped,
                    failed,
                    changes,
                    completionTime,
                    failure,
                    restarts,
                    warnings,
                    transfer,
                    all);
        }

        /** Returns a copy with the given changes. */
        public Status withChanges(@Nullable List<Change> all) {
            return new Status(
                    progress,
                    run,
                    total,
                    created,
                    updated,
                    skipped,
                    failed,
                    all,
                    completionTime,
                    failure,
                    restarts,
                    warnings,
                    transfer,
                    hooks);
        }

        /** Returns a copy that is marked as failed permanently. */
        public Status withFailure(Failure cause) {
            return new Status(
                    "failed: " + cause.message(),
                    run,
                    total,
                    created,
                    updated,
                    skipped,
                    failed,
                    changes,
                    null,
                    cause,
                    restarts,
                    warnings,
                    transfer,
                    hooks);
        }

        /** Returns a copy with the given warnings. */
        public Status withWarnings(@Nullable List<String> all) {
            return new Status(
                    progress,
                    run,
                    total,
                    created,
                    updated,
                    skipped,
                    failed,
                    changes,
                    completionTime,
                    failure,
                    restarts,
                    all == null || all.isEmpty() ? null : all,
                    transfer,
                    hooks);
        }

        /** Returns a copy with the given restart count. */
        public Status withRestarts(int count) {
            return new Status(
                    progress,
                    run,
                    total,
                    created,
                    updated,
                    skipped,
                    failed,
                    changes,
                    completionTime,
                    failure,
                    count == 0 ? null : count,
                    warnings,
                    transfer,
                    hooks);
        }

        /** Creates the status of a restore in progress. */
        public Status(
                @Nullable String progress,
                @Nullable String run,
                @Nullable Long total,
                @Nullable Long created,
                @Nullable Long updated,
                @Nullable Long skipped,
                @Nullable Long failed,
                @Nullable List<Change> changes) {
            this(progress, run, total, created, updated, skipped, failed, changes, null, null, null, null, null, null);
        }

        /** Returns a copy that is marked as completed at the given time. */
        public Status completed(Instant time) {
            return new Status(
                    progress, run, total, created, updated, skipped, failed, changes, time, null, restarts, warnings,
                    transfer, hooks);
        }
    }

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Change(
            @JsonPropertyDescription(
                    "The resource, namespace and name of the object, such as deployments.apps/shop/web.")
            String object,

            @JsonPropertyDescription("The outcome: Created, Updated, Recreated, Restored, Skipped, Failed, or Held"
                    + " for an object that must wait for a volume or a dump.")
            String action,

            @JsonPropertyDescription("The fields that differ, or the reason for the outcome.") @Nullable
            String detail,

            @JsonPropertyDescription("The first 20 fields that storageClassMapping, imageRegistryMapping and patches"
                    + " changed, with their new and old values. The values of Secrets are omitted.")
            @Nullable
            List<String> fields) {}
}
