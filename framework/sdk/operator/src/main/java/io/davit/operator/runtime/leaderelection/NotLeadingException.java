package io.davit.operator.runtime.leaderelection;

/** Thrown instead of sending a write or starting work when this replica is not the leader. */
public final class NotLeadingException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public NotLeadingException() {
        super("this replica is not the leader");
    }
}
