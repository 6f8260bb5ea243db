package io.davit.registry.write;

import tools.jackson.databind.node.ObjectNode;

/**
 * Side effects of writing a kind, such as allocating a Service's cluster IP or registering a ServiceCIDR. A hook runs
 * after mutating admission and before validation, and is rolled back if the write fails.
 */
public interface WriteHook {

    /** A hook that does nothing. */
    WriteHook NONE = new WriteHook() {};

    /** Called before a new object is validated, and may modify it. Returns the rollback action. */
    default Runnable beforeCreate(ObjectNode object, boolean dryRun) {
        return () -> {};
    }

    /** Called before an update is validated, and may modify the object. Returns the rollback action. */
    default Runnable beforeUpdate(ObjectNode object, ObjectNode old, boolean dryRun) {
        return () -> {};
    }

    /** Called after an update was stored. */
    default void afterUpdate(ObjectNode object, ObjectNode old) {}

    /** Called after the object is removed from the store. */
    default void afterDelete(ObjectNode object) {}
}
