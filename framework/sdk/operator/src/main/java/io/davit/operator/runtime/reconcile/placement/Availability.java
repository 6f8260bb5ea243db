package io.davit.operator.runtime.reconcile.placement;

/** Whether the objects in a target are known. */
sealed interface Availability {

    Availability CONNECTING = new Connecting();

    /** The caches belong to the cluster with the session's ID. Each has synced, or its watch is known to fail. */
    record Available(TargetSession session) implements Availability {}

    /** Nothing has failed twice yet, so no resource changes its status. */
    record Connecting() implements Availability {}

    record Unavailable(String reason) implements Availability {}
}
