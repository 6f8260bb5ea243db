package io.davit.test.lifecycle;

/** An action, and when it happens. */
record Event(Action action, Timing timing) {

    /** A call or a write is counted from the previous event. If it does not occur, the event is skipped. */
    sealed interface Timing {}

    /** When the operator has nothing left to do without the clock. */
    record WhenIdle() implements Timing {}

    record DuringCall(String method, int nth) implements Timing {}

    record BeforeWrite(int nth) implements Timing {}

    static Event whenIdle(Action action) {
        return new Event(action, new WhenIdle());
    }

    boolean interrupts() {
        return !(timing instanceof WhenIdle);
    }
}
