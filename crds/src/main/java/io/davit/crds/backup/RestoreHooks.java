package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The hooks of a {@link Restore}. */
public record RestoreHooks(
        @NotEmpty
        @Size(max = 16)
        @JsonPropertyDescription("The hooks that run, in order, after the objects and data are restored. Each must"
                + " name a namespace that is restored into. A command may run again if the operator restarts.")
        List<Hook> post,

        @Default("300")
        @Positive
        @Max(86_400)
        @JsonPropertyDescription("How long a hook waits for its next pod. After that, the hook has failed.")
        int waitTimeoutSeconds,

        @Default("false")
        @JsonPropertyDescription("If true, hooks wait until a pod is ready, and not only until its container runs.")
        boolean waitForReady) {

    /** The state of a hook. */
    public enum Phase {
        Pending,
        Running,
        Succeeded,
        Failed,
        Skipped
    }

    /** The result of a hook. */
    public record Status(
            @JsonPropertyDescription("The name of the hook.")
            String name,

            @JsonPropertyDescription("Succeeded only if the command succeeded in every selected pod.")
            Phase phase,

            @JsonPropertyDescription("The pods in which the command succeeded.") @Nullable
            List<String> succeededPods,

            @JsonPropertyDescription("The pods in which the command failed or timed out.") @Nullable
            List<String> failedPods,

            @JsonPropertyDescription("The first failure, or the reason the hook was skipped.") @Nullable
            String message) {

        /** Returns a copy in another phase. */
        public Status in(Phase next, @Nullable String reason) {
            return new Status(name, next, succeededPods, failedPods, reason);
        }
    }
}
