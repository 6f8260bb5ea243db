package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Restores a backup. A Restore runs once; create another one to restore again. */
@Group("davit.io")
@Version("v1")
public class Restore extends CustomResource<Restore.Spec, Restore.Status> implements Namespaced {

    /** How to treat an existing object that differs from the backup. */
    public enum ConflictPolicy {
        Skip,
        Update,
        Recreate,
        Fail
    }

    public record Spec(
            @PrinterColumn
            @NotBlank
            @JsonPropertyDescription(
                    "The Backup's name, which need not exist any more. One of another namespace is named namespace/name.")
            String backup,

            @JsonPropertyDescription("The BackupRun's name. By default it is the newest verified run.") @Nullable
            String run,

            @JsonPropertyDescription(
                    "The BackupLocation in this namespace that has the copy. By default it is the operator's own.")
            @Nullable
            LocalObjectReference locationRef,

            @JsonPropertyDescription("Only what was in these namespaces.") @Nullable
            List<@NotBlank String> namespaces,

            @JsonPropertyDescription("Namespaces to restore into, by those that the objects were in.") @Nullable
            Map<String, String> namespaceMapping,

            @JsonPropertyDescription("Only objects with these labels.") @Nullable
            LabelSelector selector,

            @JsonPropertyDescription("Only these resources, such as deployments.apps, secrets or *.example.com."
                    + " The files of volumes are called volumes here, and what commands have written commands.")
            @Nullable
            List<@NotBlank String> resources,

            @JsonPropertyDescription("All resources but these.") @Nullable
            List<@NotBlank String> excludedResources,

            @Default("Skip")
            @JsonPropertyDescription(
                    "What happens to an object that is there and differs: Skip leaves it,"
                            + " Update makes it as it was, Recreate deletes it first, Fail ends the restore before anything is changed."
                            + " Namespaces, volumes, claims, definitions, accounts and roles are never deleted; a claim that is there keeps its files.")
            ConflictPolicy conflictPolicy,

            @JsonPropertyDescription("Other policies for some resources, such as deployments.apps."
                    + " With volumes: Recreate the files of claims that are there are replaced,"
                    + " with commands: Update data are restored into pods that were there before.")
            @Nullable
            Map<String, ConflictPolicy> conflictPolicies,

            @JsonPropertyDescription("Resources whose status is restored too, such as certificates.example.com.")
            @Nullable
            List<@NotBlank String> statusOf,

            @Default("false") @JsonPropertyDescription("Changes nothing; the status shows what would be changed.")
            boolean dryRun) {}

    public record Status(
            @PrinterColumn(name = "Progress")
            @JsonPropertyDescription("What it does now, or what became of it.")
            @Nullable
            String progress,

            @JsonPropertyDescription("The BackupRun that is restored.") @Nullable
            String run,

            @JsonPropertyDescription("How many objects are to be restored.") @Nullable
            Long total,

            @JsonPropertyDescription("How many of them were made.") @Nullable
            Long created,

            @JsonPropertyDescription("How many were changed or made again.") @Nullable
            Long updated,

            @JsonPropertyDescription("How many were there already, or are never restored.") @Nullable
            Long skipped,

            @JsonPropertyDescription("How many could not be restored.") @Nullable
            Long failed,

            @JsonPropertyDescription("What is changed, or would be, and what failed: the first hundred.") @Nullable
            List<Change> changes,

            @JsonPropertyDescription("When it ended. It does not begin again.") @Nullable
            Instant completionTime,

            @JsonPropertyDescription("Why it was given up, if it was.") @Nullable
            Failure failure,

            @JsonPropertyDescription(
                    "How often the operator stopped while it worked on the Restore. The third time fails it.")
            @Nullable
            Integer restarts,

            @JsonPropertyDescription("What needs attention although nothing failed, such as a changed node port,"
                    + " a pending PVC or a filter that matches nothing: the first hundred.")
            @Nullable
            List<String> warnings) {

        /** Creates a status without warnings. */
        public Status(
                @Nullable String progress,
                @Nullable String run,
                @Nullable Long total,
                @Nullable Long created,
                @Nullable Long updated,
                @Nullable Long skipped,
                @Nullable Long failed,
                @Nullable List<Change> changes,
                @Nullable Instant completionTime,
                @Nullable Failure failure,
                @Nullable Integer restarts) {
            this(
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
                    null);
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
                    all == null || all.isEmpty() ? null : all);
        }

        /** Creates a status without restarts. */
        public Status(
                @Nullable String progress,
                @Nullable String run,
                @Nullable Long total,
                @Nullable Long created,
                @Nullable Long updated,
                @Nullable Long skipped,
                @Nullable Long failed,
                @Nullable List<Change> changes,
                @Nullable Instant completionTime,
                @Nullable Failure failure) {
            this(progress, run, total, created, updated, skipped, failed, changes, completionTime, failure, null);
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
                    warnings);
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
            this(progress, run, total, created, updated, skipped, failed, changes, null, null);
        }

        /** Returns a copy that is marked as completed at the given time. */
        public Status completed(Instant time) {
            return new Status(
                    progress, run, total, created, updated, skipped, failed, changes, time, null, restarts, warnings);
        }
    }

    public record Change(
            @JsonPropertyDescription("Such as deployments.apps/shop/web.")
            String object,

            @JsonPropertyDescription("Created, Updated, Recreated, Restored, Skipped or Failed.")
            String action,

            @JsonPropertyDescription("Fields that differ, or the cause.") @Nullable
            String detail) {}
}
