package io.davit.registry.write;

import io.davit.registry.resource.Decoded;
import tools.jackson.databind.node.ObjectNode;

/**
 * Computes the updated object from the current one, in the served version, like {@code UpdatedObjectInfo} in
 * k8s.io/apiserver. A PUT ignores the current object, and a patch starts from it.
 */
@FunctionalInterface
public interface ObjectUpdater {

    /**
     * @param existing a copy of the current object, which may be modified
     */
    Decoded apply(ObjectNode existing);

    /** Returns whether a missing object is created, starting from an empty object of its kind. */
    default boolean createsIfMissing() {
        return false;
    }
}
