package io.davit.test.fault;

/** The faults that can be injected at an operator's write or external call, at a change by the test, or into a response. */
public enum Fault {

    /** The process crashes and restarts before the write is sent. */
    DEATH_BEFORE("the operator dies before %s"),

    /** The process crashes and restarts after the write, without seeing the response. */
    DEATH_AFTER("the operator dies after %s"),

    /** The write fails with a conflict, and the retry succeeds. */
    CONFLICT("%s fails with a conflict"),

    /** The write succeeds, but the client gets a timeout. */
    LOST_ANSWER("the response to %s is lost"),

    /** The watch event is delayed, so caches are stale. */
    LATE_WATCH("the watch event for %s is delayed"),

    /** All watches are closed and resume from their last {@code resourceVersion}. */
    ENDED_WATCHES("all watches are closed at %s"),

    /** All watches get 410 Gone and must relist. */
    EXPIRED_WATCHES("all watches expire at %s"),
    /** The first list of the kind contains an object that cannot be deserialized. */
    UNREADABLE_IN_LIST("a list has an unreadable %2$s"),
    /** A watch event has an object that cannot be deserialized. */
    UNREADABLE_IN_WATCH("a watch reports an unreadable %2$s"),
    /** While the operators are down, their dependents get new UIDs and lose their owner references. */
    RESTORE_BEFORE("dependents are restored from a backup before %s of the test"),
    /** Like {@link #RESTORE_BEFORE}, after the last statement of the test. */
    RESTORE_AT_END("dependents are restored from a backup at the end of the test"),
    /** A new process sees the change and has no memory of the earlier ones. */
    RESTART_BEFORE("the operator restarts before %s of the test"),
    /** No process sees the change happen. */
    DOWN_DURING("the operator is down during %s of the test"),

    /** The process crashes and restarts before an external call. */
    DEATH_BEFORE_CALL("the operator dies before %s"),

    /** The process crashes and restarts after an external call, without storing its result. */
    DEATH_AFTER_CALL("the operator dies after %s"),

    /** An external call fails and has no effect. */
    FAILED_CALL("%s fails"),

    /** An external call has its effect, but fails as if it had timed out. */
    LOST_RESULT("the result of %s is lost");

    private final String description;

    Fault(String description) {
        this.description = description;
    }

    /** Whether it happens at a write of the operators. */
    boolean appliesToWrites() {
        return compareTo(EXPIRED_WATCHES) <= 0;
    }

    /** Whether it happens at a call of a method that acts outside the cluster. */
    boolean appliesToExternalCalls() {
        return compareTo(DEATH_BEFORE_CALL) >= 0;
    }

    /** Whether it lasts as long as the process, which therefore serves no other run. */
    public boolean needsOwnProcess() {
        return this == UNREADABLE_IN_LIST || this == UNREADABLE_IN_WATCH;
    }

    /** Describes the fault. Tests identify faults by this text, so it must not change. */
    String describe(String write, String kind) {
        return description.formatted(write, kind);
    }
}
