package io.davit.kinds;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Implemented by strategies whose kinds have special deletion behavior. */
public interface DeletionRules {

    /** The default behavior. */
    DeletionRules DEFAULT = new DeletionRules() {};

    /** Returns the strategy's own rules, or else the defaults. */
    static DeletionRules of(Strategy strategy) {
        return strategy instanceof DeletionRules rules ? rules : DEFAULT;
    }

    /**
     * Returns the grace period in seconds, or null if the kind does not support graceful deletion.
     *
     * @param requested the grace period in the request; null if there is none
     */
    default @Nullable Long gracePeriodSeconds(ObjectNode object, @Nullable Long requested) {
        return null;
    }

    /**
     * Returns whether an update that removes the last finalizer of a terminating object deletes it. A Namespace also
     * has {@code spec.finalizers}.
     */
    default boolean shouldDeleteDuringUpdate(ObjectNode object) {
        return true;
    }

    /** Returns whether objects of this kind can have dependents. If not, the propagation policy is ignored. */
    default boolean canHaveDependents() {
        return true;
    }

    /**
     * Returns whether the default propagation policy is {@code Orphan}, as for some legacy kinds, instead of {@code
     * Background}.
     */
    default boolean orphansByDefault() {
        return false;
    }

    /** Returns the warning for a DELETE without a propagation policy; empty for most kinds. */
    default String defaultDeletionWarning() {
        return "";
    }

    /**
     * Called before a deletion is processed. It may add finalizers that keep the object until its dependents are
     * deleted.
     */
    default void beforeDelete(ObjectNode object) {}

    /**
     * Returns whether a deletion sets only the deletion timestamp and whatever {@link #markDeleted} sets, without a
     * grace period or a new generation.
     */
    default boolean marksDeletedWithoutGracePeriod() {
        return false;
    }

    /** Called after the deletion timestamp is set. A Namespace uses it to set its phase. */
    default void markDeleted(ObjectNode object) {}
}
