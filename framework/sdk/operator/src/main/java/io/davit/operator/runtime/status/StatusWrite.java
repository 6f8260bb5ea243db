package io.davit.operator.runtime.status;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/**
 * The outcome of writing a status.
 *
 * @param updated the resource, if it was written
 * @param rejections why some or all of the status was not stored
 * @param delayed whether the stored status is outdated, within the {@link StatusTolerance}
 */
public record StatusWrite<P extends HasMetadata>(Optional<P> updated, List<Problem> rejections, boolean delayed) {

    static <P extends HasMetadata> StatusWrite<P> skipped(boolean delayed) {
        return new StatusWrite<>(Optional.empty(), List.of(), delayed);
    }

    public boolean isAccepted() {
        return rejections.isEmpty();
    }
}
