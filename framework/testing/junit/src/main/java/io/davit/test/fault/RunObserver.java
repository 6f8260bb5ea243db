package io.davit.test.fault;

/** Receives what an operator process does during a run. */
public interface RunObserver {

    /** Called once, when the plan crashes the process. */
    void died();

    /** Called after each successful write, with the response body. */
    void wrote(Write write, byte[] response);

    void callStarted();

    void callEnded();
}
