package io.davit.controllers.garbage;

/** What became of an owner, as its dependent has to see it. */
enum Fate {
    PRESENT,

    /** It is deleted in the foreground, and goes after its dependents. */
    WAITING,

    ABSENT,

    /** It is in another namespace than the dependent, and counts as absent. */
    ELSEWHERE,

    /** Its kind is namespaced, but the dependent is cluster-scoped. The reference cannot be resolved, so the dependent is never collected. */
    SOMEWHERE;

    boolean lives() {
        return this == PRESENT;
    }
}
