package io.davit.locations.health;

import io.davit.operator.client.StandardStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Dates the changes of a spec, so that a corrected resource is not judged by the failures of its earlier spec. */
public final class SpecChanges {

    private SpecChanges() {}

    /**
     * Returns null while the resource has its first spec.
     *
     * @param recorded the time in its status
     */
    public static @Nullable Instant lastChangeTime(HasMetadata resource, @Nullable Instant recorded, Instant now) {
        Long generation = resource.getMetadata().getGeneration();
        return generation == null
                        || generation == 1
                        || generation.equals(StandardStatus.of(resource).observedGeneration())
                ? recorded
                : now.truncatedTo(ChronoUnit.SECONDS);
    }
}
