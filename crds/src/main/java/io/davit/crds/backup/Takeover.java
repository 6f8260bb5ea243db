package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import java.util.List;

/**
 * Allows one cluster to expire backups that other clusters wrote. A cluster is identified by the UID of its {@code
 * kube-system} namespace.
 */
public record Takeover(
        @NotBlank
        @JsonPropertyDescription("The cluster that takes over, identified by the UID of its kube-system namespace."
                + " The takeover has no effect in any other cluster.")
        String by,

        @NotEmpty
        @JsonPropertyDescription("The clusters whose backups are taken over, identified by the UIDs of their"
                + " kube-system namespaces. Use unknown for backups that record no cluster.")
        List<@NotBlank String> from) {}
