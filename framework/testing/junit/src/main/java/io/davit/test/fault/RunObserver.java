package io.davit.test.fault;

/** Receives what an operator process does during a run. */
public interface RunObserver {

    /** Called once, when the plan crashes the process. */
    default void died() {}

    /** Called after each successful write, with the response body. */
    default void wrote(Write write, byte[] response) {}

    default void callStarted() {}

    default void callEnded() {}

    /** Returns whether the process is known to be working, even if it sends no requests. */
    default boolean isBusy() {
        return false;
    }
}
