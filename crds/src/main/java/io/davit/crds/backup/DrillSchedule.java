package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.ValidationRule;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The drills of a {@link Backup}. Each is a {@link Restore}. */
@ValidationRule(
        value = "self.sourceNamespace != self.scratchNamespace",
        message = "scratchNamespace must differ from sourceNamespace")
public record DrillSchedule(
        @NotBlank @JsonPropertyDescription("The schedule in cron format, in the Backup's time zone.")
        String schedule,

        @NotBlank
        @Size(max = 63)
        @JsonPropertyDescription(
                "The namespace in the backup whose volumes are restored and whose objects are validated.")
        String sourceNamespace,

        @NotBlank
        @Size(max = 63)
        @JsonPropertyDescription("The namespace to restore into. It must have the label davit.io/drills=allowed.")
        String scratchNamespace,

        @Size(max = 16)
        @JsonPropertyDescription("The checks, which run in order, each as a Job without a token or network access.")
        @Nullable
        List<Drill.Check> checks,

        @JsonPropertyDescription(
                "Maps StorageClass names in the backup to those to use instead. A drill needs the reclaim"
                        + " policy Delete.")
        @Nullable
        Map<String, String> storageClassMapping,

        @JsonPropertyDescription("The resources and volumes to exclude, as in a Restore.") @Nullable
        List<@NotBlank String> excludedResources,

        @Positive
        @JsonPropertyDescription("How long a drill may take before it fails. Defaults to 14400, four hours.")
        @Nullable
        Integer activeDeadlineSeconds) {

    /** The results of the drills. */
    public record Status(
            @JsonPropertyDescription("The time drills were enabled and the Backup had a run to restore.")
            Instant enabledTime,

            @JsonPropertyDescription("The last time a drill was due.")
            Instant lastScheduleTime,

            @JsonPropertyDescription("The time the last successful drill finished.") @Nullable
            Instant lastSuccessTime,

            @JsonPropertyDescription("How long that drill took, including its checks.") @Nullable
            Long lastSuccessSeconds,

            @JsonPropertyDescription("The run that it restored.") @Nullable
            String lastSuccessRun) {}
}
