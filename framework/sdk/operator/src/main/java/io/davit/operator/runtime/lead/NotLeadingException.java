package io.davit.operator.runtime.lead;

/** A write was not sent, or work not begun, since another replica of the operator may be the leader by now. */
public final class NotLeadingException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public NotLeadingException() {
        super("this replica is not the leader");
    }
}
