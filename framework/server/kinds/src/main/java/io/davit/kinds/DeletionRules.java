package io.davit.kinds;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** For strategies of kinds that are not deleted like all others. */
public interface DeletionRules {

    /** Those of almost all kinds. */
    DeletionRules USUAL = new DeletionRules() {};

    /** The strategy's own, or the usual ones. */
    static DeletionRules of(Strategy strategy) {
        return strategy instanceof DeletionRules own ? own : USUAL;
    }

    /**
     * What happens to a deletion's grace period: null when the kind has none and goes at once; otherwise the seconds to wait, given
     * what the client asked for (null when it said nothing).
     */
    default @Nullable Long gracePeriod(ObjectNode object, @Nullable Long asked) {
        return null;
    }

    /** Whether an object under deletion goes when an update takes its last finalizer; a namespace has finalizers of its own beside. */
    default boolean finishesByUpdate(ObjectNode object) {
        return true;
    }

    /** Whether other objects may go with this one: where none may, propagation says nothing. */
    default boolean hasDependents() {
        return true;
    }

    /** The propagation policy of a DELETE that names none: {@code background} for almost all, {@code orphan} for old kinds. */
    default boolean orphansByDefault() {
        return false;
    }

    /** What a DELETE that names no propagation policy is warned of; empty for almost all kinds. */
    default String defaultDeletionWarning() {
        return "";
    }

    /** Called before a deletion is decided; may add finalizers that hold the object until its dependents are gone. */
    default void beforeDelete(ObjectNode object) {}

    /** Whether only {@link #markDeleted} says what a deletion writes beside the deletion time: no grace period, no new generation. */
    default boolean marksItself() {
        return false;
    }

    /** Called when a deletion marks the object, after its deletion time is set; a namespace says so in its phase. */
    default void markDeleted(ObjectNode object) {}
}
