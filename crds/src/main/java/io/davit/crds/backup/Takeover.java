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
        @JsonPropertyDescription("The cluster that takes over: the UID of its namespace kube-system."
                + " In any other cluster the takeover has no effect.")
        String by,

        @NotEmpty
        @JsonPropertyDescription("The UIDs of the clusters whose runs it takes over;"
                + " unknown stands for runs that record no cluster.")
        List<@NotBlank String> from) {}
