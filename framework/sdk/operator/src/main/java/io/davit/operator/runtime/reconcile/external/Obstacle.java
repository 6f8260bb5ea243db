package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.runtime.state.StoredState;

/** Why the stored state does not permit a call or the removal of the finalizer. {@link Remedies} renders it. */
public sealed interface Obstacle {

    /** The record as a whole is unknown. */
    record UnknownRecord(StoredState cause) implements Obstacle {}

    /** There is a record of a method or task that this release neither has nor retires. */
    record UnknownMethod(String name) implements Obstacle {}

    /** A cleanup was begun and is no longer wanted, so the method's work may or may not exist. */
    record CleanupInterrupted(String name) implements Obstacle {}

    /** The method's return type cannot hold its stored result. */
    record ResultUnreadable(String name) implements Obstacle {}

    /** The method's only result was lost with the process that could not store it. */
    record ResultLost(String name) implements Obstacle {}
}
