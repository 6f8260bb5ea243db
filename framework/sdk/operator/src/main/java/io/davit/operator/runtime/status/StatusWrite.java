package io.davit.operator.runtime.status;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/**
 * The outcome of writing a status.
 *
 * @param updated the resource, if it was written
 * @param rejections why some or all of the status was not stored
 */
public record StatusWrite<P extends HasMetadata>(Optional<P> updated, List<Problem> rejections) {
    public boolean isAccepted() {
        return rejections.isEmpty();
    }
}
