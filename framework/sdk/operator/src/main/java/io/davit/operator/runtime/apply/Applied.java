package io.davit.operator.runtime.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/**
 * What applying an object came to.
 *
 * @param object as it is on the server now
 * @param fields the first few fields that were changed
 */
public record Applied<T extends HasMetadata>(T object, Outcome outcome, List<String> fields) {

    /** Whether something was written. */
    public enum Outcome {
        UNCHANGED,
        CREATED,
        CHANGED
    }
}
