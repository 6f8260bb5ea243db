package io.davit.controllers.garbagecollector;

/** The state of an owner, from the perspective of a dependent. */
enum OwnerState {
    PRESENT,

    /** The owner is in foreground deletion, and is waiting for its dependents. */
    WAITING,

    ABSENT,

    /** The owner is in a different namespace from the dependent, and counts as absent. */
    ELSEWHERE,

    /**
     * The owner's kind is namespaced, but the dependent is cluster-scoped. The reference cannot be resolved, so the
     * dependent is never collected.
     */
    SOMEWHERE;

    boolean isPresent() {
        return this == PRESENT;
    }
}
