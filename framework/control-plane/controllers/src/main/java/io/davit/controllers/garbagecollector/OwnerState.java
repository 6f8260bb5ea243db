package io.davit.controllers.garbagecollector;

/** The state of an owner, from the perspective of a dependent. */
enum OwnerState {
    PRESENT,

    /** The owner is in foreground deletion, and is waiting for its dependents. */
    DELETING_DEPENDENTS,

    ABSENT,

    /** The owner is in a different namespace from the dependent, and counts as absent. */
    IN_OTHER_NAMESPACE,

    /**
     * The owner's kind is namespaced, but the dependent is cluster-scoped. The reference cannot be resolved, so the
     * dependent is never collected.
     */
    UNRESOLVABLE;

    boolean isPresent() {
        return this == PRESENT;
    }
}
