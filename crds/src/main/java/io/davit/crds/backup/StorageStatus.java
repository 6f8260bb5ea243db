package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What a location holds of one schedule. The next reading is compared with it to detect losses. */
public record StorageStatus(
        @JsonPropertyDescription("Identifies the directory or bucket. Moving to another one is not a loss.")
        String locationId,

        @JsonPropertyDescription("The number of stored runs, including those of other clusters.")
        int runs,

        @JsonPropertyDescription("The number of this cluster's runs that are damaged.")
        int damagedRuns,

        @JsonPropertyDescription("The number of runs that have been deleted deliberately.")
        long deletions,

        @JsonPropertyDescription("The time the newest run was stored.") @Nullable
        Instant lastStoredTime,

        @JsonPropertyDescription("The time damage was last found.") @Nullable
        Instant lastDamageTime,

        @JsonPropertyDescription("A loss or damage that is not yet acknowledged.") @Nullable
        Loss loss) {

    /** Runs have disappeared, or have been damaged. */
    public record Loss(
            @JsonPropertyDescription("The time it was detected. To acknowledge it, set the annotation"
                    + " davit.io/acknowledge-loss to this value.")
            Instant time,

            @JsonPropertyDescription("The number of runs that have disappeared. Zero if runs are only damaged.")
            int lostRuns) {}
}
