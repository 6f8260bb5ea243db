package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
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

/**
 * One run of a {@link Backup}. Its {@code Verified} condition reports whether a test restore succeeded.
 *
 * <p>Deleting a BackupRun or its Backup does not delete the stored backup; only retention does.
 */
@Group("davit.io")
@Version("v1")
public class BackupRun extends CustomResource<BackupRun.Spec, BackupRun.Status> implements Namespaced {

    @ValidationRule(value = "has(self.backupRef.name)", message = "name the Backup in backupRef.name")
    public record Spec(
            @NotNull @JsonPropertyDescription("The Backup in this namespace that it is a run of.")
            LocalObjectReference backupRef,

            @JsonPropertyDescription("When it was due, if a schedule started it.") @Nullable
            Instant scheduledTime) {}

    public record Status(
            @PrinterColumn(name = "Progress")
            @JsonPropertyDescription("What it does now, or what became of it.")
            @Nullable
            String progress,

            @JsonPropertyDescription("When it started.") @Nullable
            Instant startTime,

            @JsonPropertyDescription("When the copy was complete, and restored for a test.") @Nullable
            Instant completionTime,

            @PrinterColumn @JsonPropertyDescription("How many objects it has.") @Nullable
            Long objects,

            @JsonPropertyDescription("The size of everything in it, in bytes.") @Nullable
            Long bytes,

            @JsonPropertyDescription("By how many bytes the location has grown.") @Nullable
            Long storedBytes,

            @JsonPropertyDescription("The revision of the cluster that all objects are from, if they are from one.")
            @Nullable
            String revision,

            @JsonPropertyDescription("The distance between the oldest and the newest revision that objects are from.")
            @Nullable
            Long skew,

            @JsonPropertyDescription("What became of restoring the copy for a test.") @Nullable
            Verification verification,

            @JsonPropertyDescription("Why there is no copy, if it was given up.") @Nullable
            Failure failure,

            @JsonPropertyDescription(
                    "How many objects could not be recreated during verification. The others can be restored.")
            @Nullable
            Long unrestorable,

            @JsonPropertyDescription("The first hundred of them.") @Nullable
            List<UnrestorableObject> unrestorableObjects,

            @JsonPropertyDescription(
                    "How often the operator stopped while it worked on the run. The third time fails the run.")
            @Nullable
            Integer restarts,

            @JsonPropertyDescription(
                    "Resources that were unavailable. The run is partial, and never expires a complete one.")
            @Nullable
            List<MissingResource> missing) {

        /** Creates a status without missing resources. */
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
                @Nullable Failure failure,
                @Nullable Long unrestorable,
                @Nullable List<UnrestorableObject> unrestorableObjects,
                @Nullable Integer restarts) {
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
                    unrestorable,
                    unrestorableObjects,
                    restarts,
                    null);
        }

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
                    missing);
        }
    }

    public record MissingResource(
            @JsonPropertyDescription("Such as certificates.example.com, or *.example.com for a whole API group.")
            String resource,

            @JsonPropertyDescription("Why it could not be read.")
            String cause) {}

    public record UnrestorableObject(
            @JsonPropertyDescription("Such as deployments.apps/shop/web.")
            String object,

            @JsonPropertyDescription("Why it was rejected, or the fields that differ.")
            String cause) {}

    public record Verification(
            @JsonPropertyDescription("When it ended.") Instant time,

            @JsonPropertyDescription("Whether everything was as it had been.")
            boolean passed,

            @JsonPropertyDescription("How many objects and streams were compared.")
            long compared,

            @JsonPropertyDescription("What differed, or what was compared.")
            String message) {}
}
