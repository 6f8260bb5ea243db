package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import java.util.List;

/**
 * Allows one cluster to expire backups that other clusters wrote. A cluster's ID is the UID of its {@code kube-system} namespace, with a suffix if it was restored from an etcd snapshot.
 */
public record Takeover(
        @NotBlank
        @JsonPropertyDescription("The ID of the cluster that takes over, as shown in the ForeignRuns condition."
                + " The takeover has no effect in any other cluster.")
        String by,

        @NotEmpty
        @JsonPropertyDescription("The IDs of the clusters whose backups are taken over, as shown in the"
                + " ForeignRuns condition. Use unknown for backups that record no cluster.")
        List<@NotBlank String> from) {}
