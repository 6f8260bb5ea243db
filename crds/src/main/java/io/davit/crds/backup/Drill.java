package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Toleration;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes a {@link Restore} a drill. */
public record Drill(
        @Size(max = 16)
        @JsonPropertyDescription("The checks, which run in order, each as a Job without a token or network access.")
        @Nullable
        List<Check> checks) {

    /** A command that must succeed on the restored volumes or dumps. */
    public record Check(
            @NotBlank
            @Size(max = 40)
            @Pattern(regexp = "[a-z0-9]([-a-z0-9]*[a-z0-9])?")
            @JsonPropertyDescription("The name of the check.")
            String name,

            @NotBlank @JsonPropertyDescription("The container image.")
            String image,

            @NotEmpty @JsonPropertyDescription("The command and its arguments. It does not run in a shell.")
            List<String> command,

            @JsonPropertyDescription("The PersistentVolumeClaims to mount, each at /volumes/NAME. Defaults to all,"
                    + " or to none if dumps is set.")
            @Nullable
            List<@NotBlank String> claimNames,

            @Positive
            @JsonPropertyDescription(
                    "The user ID to run as, under the restricted Pod Security Standard. Defaults to the"
                            + " image's user.")
            @Nullable
            Long runAsUser,

            @JsonPropertyDescription("The tolerations of the pod, for volumes that only tainted nodes can reach.")
            @Nullable
            List<Toleration> tolerations,

            @JsonPropertyDescription("The names of the command sources whose dumps to provide, each as the file"
                    + " /dumps/NAME. The check also gets /scratch, with the capacity of the PVCs that they cover.")
            @Nullable
            List<@NotBlank String> dumps,

            @Positive
            @JsonPropertyDescription("How long the command may run. Defaults to the rest of the drill's deadline, and"
                    + " is at most a day.")
            @Nullable
            Integer timeoutSeconds,

            @JsonPropertyDescription("The BusyBox image that tests whether the network is closed before the command"
                    + " starts. Defaults to docker.io/library/busybox:1.37.")
            @Nullable
            String networkProbeImage,

            @JsonPropertyDescription("If true, the command starts without that test. In a cluster that does not enforce"
                    + " NetworkPolicies, it can then reach production.")
            @Nullable
            Boolean skipNetworkProbe) {}
}
