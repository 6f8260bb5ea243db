package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.LabelSelector;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.PositiveOrZero;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A command that runs in existing pods before or after a backup, or after a restore. */
// @Positive would make the field required.
@ValidationRule(
        value = "!has(self.timeoutSeconds) || self.timeoutSeconds > 0",
        message = "timeoutSeconds must be positive")
public record Hook(
        @NotBlank @Size(max = 63) @JsonPropertyDescription("The name of the hook in messages.")
        String name,

        @Size(max = 63)
        @Pattern(regexp = "[a-z0-9]([-a-z0-9]*[a-z0-9])?")
        @JsonPropertyDescription("The namespace of the pods. Defaults to the namespace of this object.")
        @Nullable
        String namespace,

        @NotNull @JsonPropertyDescription("Selects the pods. The command runs in each running pod, in name order.")
        LabelSelector podSelector,

        @JsonPropertyDescription("The container in each pod. Defaults to the one that kubectl exec uses.") @Nullable
        String container,

        @NotEmpty
        @JsonPropertyDescription(
                "The command and its arguments, such as [fsfreeze, --freeze, /data]. It does not run in a shell.")
        List<String> command,

        @PositiveOrZero
        @Max(86_400)
        @JsonPropertyDescription("How long to wait for the command in each pod. After that, the hook has failed."
                + " Kubernetes does not stop the command. Defaults to 30.")
        int timeoutSeconds,

        @JsonPropertyDescription("What happens if the command fails or times out, or if no pod is running: Fail"
                + " fails the backup or restore, and Continue reports a warning. Defaults to Fail.")
        OnError onError) {

    /** Applies the defaults. The CRDs have none, because a GitOps tool would report them as drift in an atomic list. */
    public Hook {
        timeoutSeconds = timeoutSeconds == 0 ? 30 : timeoutSeconds;
        onError = Objects.requireNonNullElse(onError, OnError.Fail);
    }

    /** How to treat a hook that fails. */
    public enum OnError {
        Fail,
        Continue
    }

    /** Returns the namespace of the pods, given that of the object that defines the hook. */
    public String namespaceOr(String homeNamespace) {
        return namespace == null ? homeNamespace : namespace;
    }
}
