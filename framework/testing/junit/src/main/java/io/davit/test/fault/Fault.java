package io.davit.test.fault;

/** What can go wrong at a write of the operators, at a change by the test, or in a response. */
public enum Fault {

    /** The process ends and starts again; what it was about to write is not written. */
    DEATH_BEFORE("the operator dies before %s"),

    /** The process ends and starts again, and never learns that it has written. */
    DEATH_AFTER("the operator dies after %s"),

    /** Somebody else was faster; the next try succeeds. */
    CONFLICT("a conflict refuses %s"),

    /** The server is said to be too slow, but has done it. */
    LOST_ANSWER("the answer to %s is lost"),

    /** Whoever reads from a cache finds the object as it was before. */
    LATE_WATCH("the watch is late to tell of %s"),

    /** They go on where they were. */
    ENDED_WATCHES("all watches end at %s"),

    /** The server has forgotten where they were, and everything is listed again. */
    EXPIRED_WATCHES("all watches expire at %s"),
    /** The first list of the kind contains an object that cannot be deserialized. */
    UNREADABLE_IN_LIST("a list has an unreadable %2$s"),
    /** A watch event has an object that cannot be deserialized. */
    UNREADABLE_IN_WATCH("a watch reports an unreadable %2$s"),
    /** What the operators created gets new UIDs and loses its owners while they are down. */
    RESTORE_BEFORE("dependents are restored from a backup before %s of the test"),
    /** The same after the last statement of the test. */
    RESTORE_AT_END("dependents are restored from a backup at the end of the test"),
    /** A new process sees the change and has no memory of the earlier ones. */
    RESTART_BEFORE("the operator restarts before %s of the test"),
    /** No process sees the change happen. */
    DOWN_DURING("the operator is down during %s of the test");

    private final String text;

    Fault(String text) {
        this.text = text;
    }

    /** Whether it happens at a write of the operators. */
    boolean isAtWrite() {
        return compareTo(EXPIRED_WATCHES) <= 0;
    }

    /** Whether it lasts as long as the process, which therefore serves no other run. */
    public boolean needsOwnProcess() {
        return this == UNREADABLE_IN_LIST || this == UNREADABLE_IN_WATCH;
    }

    /** A sentence without its full stop. */
    String at(String write, String kind) {
        return text.formatted(write, kind);
    }
}
