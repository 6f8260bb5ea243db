package io.davit.operator.runtime.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/**
 * The result of applying an object.
 *
 * @param object the live object
 * @param changedFields the first few changed fields
 */
public record ApplyResult<T extends HasMetadata>(T object, Outcome outcome, List<String> changedFields) {

    /** Whether something was written. */
    public enum Outcome {
        UNCHANGED,
        CREATED,
        CHANGED
    }
}
