package io.davit.operator.runtime.reconcile.dependent;

import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.HasMetadata;

/** Identifies an object among those of all kinds. */
public record ObjectId(Class<?> type, Key key) {
    public static ObjectId of(HasMetadata object) {
        return new ObjectId(object.getClass(), Key.of(object));
    }
}
