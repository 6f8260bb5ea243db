package io.davit.operator.runtime.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * What applying an object would do.
 *
 * @param object as it would be afterward, as far as that is known
 */
public record ApplyForecast(Effect effect, HasMetadata object) {

    /** The kind of change. */
    public enum Effect {
        NONE,
        /** The object is created, or updated in place without an effect on running pods. */
        CHANGES,
        /** Pods are restarted or removed, or the object is recreated. */
        DISRUPTS,
        REJECTED
    }
}
